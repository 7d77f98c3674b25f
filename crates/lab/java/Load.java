import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Preloads and traffic that have sizes. */
final class Load {
    /** About what a record takes in a log besides its value. */
    private static final int RECORD_OVERHEAD = 12;
    /** The settings of one producer that stands for many. */
    private static final Map<String, Object> LARGE_BATCHES = Map.of("batch.size", 500_000, "linger.ms", 20);
    /** A shorter delay can be due to a busy machine, and the thread makes up for it. */
    private static final long DELAY_MAX_NANOS = 500_000_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();
    private final Map<String, List<Future<?>>> running = new HashMap<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong neverSent = new AtomicLong();
    /** How many acks took each number of milliseconds. */
    private final Map<Long, Long> ackTimes = new ConcurrentSkipListMap<>();

    /** {@code fill TOPIC PARTITION BYTES RECORD_BYTES} */
    String fill(String servers, String[] words) throws Exception {
        int size = Integer.parseInt(words[4]);
        byte[] value = new byte[size - RECORD_OVERHEAD];
        var producer = producer(servers, words[1], LARGE_BATCHES);
        List<Future<?>> results = new ArrayList<>();
        for (long left = Long.parseLong(words[3]); left > 0; left -= size) {
            results.add(producer.send(new ProducerRecord<>(words[1], Integer.valueOf(words[2]), null, value)));
        }
        for (Future<?> result : results) {
            result.get();
        }
        return "";
    }

    /**
     * {@code load TOPIC FIRST_PARTITION PARTITIONS KEYS BYTES_PER_SECOND RECORD_BYTES PRODUCERS NAME=VALUE,… PATIENCE_MS
     * SOURCE_WAITS}. With 0 producers, one with large batches stands for many, and uses the partitions in turn.
     */
    String start(String servers, String[] words) {
        String topic = words[1];
        int first = Integer.parseInt(words[2]);
        int partitions = Integer.parseInt(words[3]);
        int keys = Integer.parseInt(words[4]);
        int size = Integer.parseInt(words[6]);
        int count = Integer.parseInt(words[7]);
        byte[] value = new byte[Math.max(1, size - RECORD_OVERHEAD)];
        IntFunction<ProducerRecord<byte[], byte[]>> records = index -> {
            byte[] key = keys == 0 ? null : ("key-" + (index % keys + 1)).getBytes(StandardCharsets.UTF_8);
            boolean isChosenByProducer = partitions > 1 && (keys > 0 || count > 0);
            return new ProducerRecord<>(topic, isChosenByProducer ? null : first + index % partitions, key, value);
        };
        Map<String, Object> settings = new HashMap<>(count == 0 ? LARGE_BATCHES : Map.of());
        for (String setting : words[8].split(",")) {
            settings.put(setting.split("=")[0], setting.split("=")[1]);
        }
        long interval = 1_000_000_000L * size * Math.max(1, count) / Long.parseLong(words[5]);
        long patience = Long.parseLong(words[9]);
        boolean sourceWaits = Boolean.parseBoolean(words[10]);
        List<Future<?>> writers = new ArrayList<>();
        for (int index = 0; index < Math.max(1, count); index++) {
            var producer = producer(servers, topic + "-" + first + " " + index, settings);
            producer.partitionsFor(topic);
            writers.add(threads.submit(() -> write(producer, records, size, interval, patience, sourceWaits)));
        }
        List<Future<?>> replaced = running.put(topic + "-" + first, writers);
        if (replaced != null) {
            replaced.forEach(writer -> writer.cancel(true));
        }
        return "";
    }

    /**
     * An application with one thread, which skips the writes that fall due while it is blocked, unless their source waits.
     * With any patience, it waits so many milliseconds for each result, and then sends the record again.
     */
    private Void write(
            KafkaProducer<byte[], byte[]> producer,
            IntFunction<ProducerRecord<byte[], byte[]>> records,
            int size,
            long interval,
            long patience,
            boolean sourceWaits)
            throws InterruptedException {
        long due = System.nanoTime();
        for (int index = 0; !Thread.currentThread().isInterrupted(); index++) {
            LockSupport.parkNanos(due - System.nanoTime());
            CountDownLatch result;
            do {
                result = send(producer, records.apply(index), size);
            } while (patience > 0 && !result.await(patience, TimeUnit.MILLISECONDS));
            due += interval;
            long delay = System.nanoTime() - due;
            if (!sourceWaits && delay > DELAY_MAX_NANOS) {
                long missed = delay / interval;
                neverSent.addAndGet(missed * size);
                due += missed * interval;
            }
        }
        return null;
    }

    private CountDownLatch send(KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, int size) {
        var result = new CountDownLatch(1);
        long sentAt = System.nanoTime();
        producer.send(record, (metadata, error) -> {
            (error == null ? acknowledged : failed).addAndGet(size);
            if (error == null) {
                ackTimes.merge((System.nanoTime() - sentAt) / 1_000_000, 1L, Long::sum);
            }
            result.countDown();
        });
        return result;
    }

    /** The bytes that were acknowledged, that failed, and that were never sent, and the median ack in milliseconds. */
    String totals() {
        long left = ackTimes.values().stream().mapToLong(count -> count).sum() / 2;
        long median = 0;
        for (var times = ackTimes.entrySet().iterator(); left >= 0 && times.hasNext(); ) {
            var time = times.next();
            median = time.getKey();
            left -= time.getValue();
        }
        return acknowledged + " " + failed + " " + neverSent + " " + median;
    }

    void stop() {
        running.values().forEach(writers -> writers.forEach(writer -> writer.cancel(true)));
        running.clear();
    }

    private KafkaProducer<byte[], byte[]> producer(String servers, String name, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", servers);
        settings.putIfAbsent("acks", "all");
        return producers.computeIfAbsent(
                name + " " + settings, key -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }
}
