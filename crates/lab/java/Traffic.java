import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Steady traffic: a producer with default settings that writes the records #1, #2 and so on at a fixed rate. */
final class Traffic {
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private final Map<String, ScheduledFuture<?>> running = new HashMap<>();
    /** The partition of each record. */
    private final Map<String, String> written = new ConcurrentHashMap<>();
    final Times sent = new Times();
    final Times acked = new Times();

    /** {@code traffic TOPIC PARTITION RATE SETTINGS PADDING_BYTES} */
    String start(String servers, String[] words, BiConsumer<String, Exception> onResult) {
        KafkaProducer<String, String> producer = producers.computeIfAbsent(words[4], settings -> {
            Properties properties = new Properties();
            properties.put("bootstrap.servers", servers);
            for (String setting : settings.split(",")) {
                properties.put(setting.split("=")[0], setting.split("=")[1]);
            }
            return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        });
        producer.partitionsFor(words[1]);
        String partition = words[1] + "-" + words[2];
        byte[] padding = new byte[Integer.parseInt(words[5])];
        Runnable write = () -> {
            String name = "#" + (written.size() + 1);
            written.put(name, partition);
            ProducerRecord<String, String> record = new ProducerRecord<>(words[1], Integer.valueOf(words[2]), null, name);
            if (padding.length > 0) {
                record.headers().add("padding", padding);
            }
            try {
                sent.add(name);
                producer.send(record, (metadata, error) -> {
                    if (error == null) {
                        acked.add(name);
                    }
                    onResult.accept(name, error);
                });
            } catch (RuntimeException error) {
                onResult.accept(name, error);
            }
        };
        long interval = 1_000_000 / Long.parseLong(words[3]);
        ScheduledFuture<?> replaced = running.put(partition, clock.scheduleAtFixedRate(write, 0, interval, TimeUnit.MICROSECONDS));
        if (replaced != null) {
            replaced.cancel(false);
        }
        return "";
    }

    String stop() {
        running.values().forEach(task -> task.cancel(false));
        running.clear();
        return "";
    }

    /** The names of the records that were written to a partition. */
    String records(String partition) {
        return written.keySet().stream().filter(name -> written.get(name).equals(partition)).collect(Collectors.joining(" "));
    }
}
