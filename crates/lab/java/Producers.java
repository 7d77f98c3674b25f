import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;

/** The producers of a script: one for each set of configurations, and one for each transactional id. */
final class Producers {
    private final Supplier<Properties> common;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private final Set<String> transactionalIds = new HashSet<>();
    /** The transactional id of each transaction that reuses a producer. Otherwise it is the transaction's name. */
    private final Map<String, String> inheritedIds = new HashMap<>();
    private final Map<String, DelayedEnd> delayed = new HashMap<>();
    private final Map<String, String> heard = new ConcurrentHashMap<>();
    private final ExecutorService senders = Executors.newSingleThreadExecutor();
    private String maxInFlight = "5";
    private volatile boolean hasCrashed;

    Producers(Supplier<Properties> common) {
        this.common = common;
    }

    String prepare(String topic, String settings) {
        producer("-", settings).partitionsFor(topic);
        return "";
    }

    /** Creates __transaction_state while all brokers are running. */
    String prepareTransactions() {
        initTransactions("lab.prepare");
        return "";
    }

    String setMaxInFlight(String count) {
        maxInFlight = count;
        return "";
    }

    String outcome(String record) {
        return heard.getOrDefault(record, "nothing");
    }

    /** A forced close drops buffers and connections and aborts nothing, which brokers cannot tell from a crash. */
    String crash() {
        hasCrashed = true;
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
        producers.clear();
        return "";
    }

    /** Initializing a transactional id aborts its open transaction. */
    String start() {
        hasCrashed = false;
        Set.copyOf(transactionalIds).forEach(this::initTransactions);
        return "";
    }

    private void initTransactions(String id) {
        producer(id, "acks=all");
        producers.remove(id).close(Duration.ZERO);
    }

    /** Begins a transaction with the producer of an earlier one. */
    String begin(String transaction, String after) {
        KafkaProducer<String, String> producer = producers.remove(after);
        if (producer != null) {
            producer.beginTransaction();
            producers.put(transaction, producer);
            inheritedIds.put(transaction, inheritedIds.getOrDefault(after, after));
        }
        return "";
    }

    /** send TOPIC PARTITION|- KEY|-|KEY! TRANSACTION|- NAME=VALUE,… RECORD…: behind a key, `!` stands for no value. What is heard of each record is kept by its name. */
    String send(String[] words) {
        List<String> names = Arrays.asList(words).subList(6, words.length);
        names.forEach(name -> heard.put(name, "pending"));
        KafkaProducer<String, String> producer;
        try {
            producer = producer(words[4], words[5]);
        } catch (TimeoutException noCoordinator) {
            // The transaction can't begin, so its records stay pending.
            System.err.println(Instant.now() + " " + words[4] + ": " + noCoordinator);
            return "";
        }
        boolean isTombstone = words[3].endsWith("!");
        Integer partition = words[2].equals("-") ? null : Integer.valueOf(words[2]);
        String key = words[3].equals("-") ? null : words[3].replace("!", "");
        senders.submit(() -> {
            for (String name : names) {
                ProducerRecord<String, String> record =
                    new ProducerRecord<>(words[1], partition, key, isTombstone ? null : name);
                if (isTombstone) {
                    record.headers().add(Clients.NAME, name.getBytes(StandardCharsets.UTF_8));
                }
                try {
                    producer.send(record, (where, error) -> hear(name, error));
                    // The smallest batch still has room for two short records.
                    if (words[5].contains("batch.size=1,")) {
                        producer.flush();
                    }
                } catch (Exception error) {
                    hear(name, error);
                }
            }
            // So that what the script writes next is another batch.
            LockSupport.parkNanos(20_000_000);
        });
        return "";
    }

    void hear(String name, Exception error) {
        heard.put(name, error == null ? "acked" : "failed " + code(error).name());
        // For whoever reads the process's log.
        System.err.println(Instant.now() + " " + name + ": " + (error == null ? "acked" : error));
    }

    /** The engine's code for a failure. Two have none in Kafka: a crash, and a send in a transaction that must be aborted. */
    private Errors code(Exception error) {
        if (hasCrashed) {
            return Errors.NETWORK_EXCEPTION;
        }
        return error.getClass() == KafkaException.class ? Errors.OPERATION_NOT_ATTEMPTED : Errors.forException(error);
    }

    private KafkaProducer<String, String> producer(String transaction, String settings) {
        return producers.computeIfAbsent(transaction.equals("-") ? settings + "," + maxInFlight : transaction, key -> {
            Properties all = common.get();
            all.put("max.in.flight.requests.per.connection", maxInFlight);
            for (String setting : settings.split(",")) {
                all.put(setting.split("=")[0], setting.split("=")[1]);
            }
            all.put("linger.ms", "5");
            if (!transaction.equals("-")) {
                transactionalIds.add(transaction);
                all.put("transactional.id", transaction);
            }
            KafkaProducer<String, String> made =
                new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
            if (!transaction.equals("-")) {
                made.initTransactions();
                made.beginTransaction();
            }
            return made;
        });
    }

    String endDelayed(Admin admin, String transaction, String how) throws Exception {
        String id = inheritedIds.getOrDefault(transaction, transaction);
        delayed.put(transaction, new DelayedEnd(admin, id, how.equals("commit")));
        return end(transaction, how);
    }

    String deliver(String transaction) throws IOException {
        delayed.remove(transaction).deliver();
        return "";
    }

    String end(String transaction, String how) {
        KafkaProducer<String, String> producer = producers.get(transaction);
        if (how.equals("commit")) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
        heard.put(transaction + "-" + how, "acked");
        return "";
    }
}
