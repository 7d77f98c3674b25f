import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Preloads and traffic that are given in bytes. */
final class Load {
    /** What a record takes in a log, with the headers of its batch. */
    private static final int RECORD_BYTES = 10_000;
    private static final byte[] VALUE = new byte[RECORD_BYTES - 72];

    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(4);
    private final Map<String, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();
    private final Map<String, Future<?>> running = new HashMap<>();

    /** {@code fill TOPIC PARTITION BYTES} */
    String fill(String servers, String[] words) throws Exception {
        List<Future<?>> results = new ArrayList<>();
        for (long left = Long.parseLong(words[3]); left > 0; left -= RECORD_BYTES) {
            results.add(producer(servers, words[1], "all").send(new ProducerRecord<>(words[1], Integer.valueOf(words[2]), null, VALUE)));
        }
        for (Future<?> result : results) {
            result.get();
        }
        return "";
    }

    /** {@code load TOPIC FIRST_PARTITION PARTITIONS BYTES_PER_SECOND ACKS} */
    String start(String servers, String[] words) {
        KafkaProducer<byte[], byte[]> producer = producer(servers, words[1], words[5]);
        AtomicInteger written = new AtomicInteger();
        Runnable write = () -> {
            int partition = Integer.parseInt(words[2]) + written.getAndIncrement() % Integer.parseInt(words[3]);
            producer.send(new ProducerRecord<>(words[1], partition, null, VALUE));
        };
        long interval = 1_000_000L * RECORD_BYTES / Long.parseLong(words[4]);
        Future<?> replaced = running.put(words[1] + "-" + words[2], clock.scheduleAtFixedRate(write, 0, interval, TimeUnit.MICROSECONDS));
        if (replaced != null) {
            replaced.cancel(false);
        }
        return "";
    }

    void stop() {
        running.values().forEach(task -> task.cancel(false));
        running.clear();
    }

    private KafkaProducer<byte[], byte[]> producer(String servers, String topic, String acks) {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "acks", acks, "batch.size", 500_000, "linger.ms", 20);
        return producers.computeIfAbsent(
                topic + " " + acks, key -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }
}
