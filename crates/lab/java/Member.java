import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A consumer of a group in the lab, a process of its own that can be killed: it polls, does something with each record, and
 * commits. What it does is a line on the standard output, which stands for the world outside: that outlives the process.
 *
 * Member TOPIC NAME=VALUE…: names with a dot are Kafka's, the others say how it works.
 */
public final class Member implements ConsumerRebalanceListener {
    private static final PrintStream OUTSIDE =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);

    /**
     * How long it polls for records before it repeats a failed commit. Without a coordinator the first poll can be empty,
     * and a commit after that poll would block for a second timeout.
     */
    private static final long RETRY_PAUSE_MS = 2_000;

    /** A record in hand. */
    private static final class Task {
        final TopicPartition partition;
        final ConsumerRecord<String, String> record;
        long begun = -1;
        int failed = 0;

        Task(ConsumerRecord<String, String> record) {
            this.partition = new TopicPartition(record.topic(), record.partition());
            this.record = record;
        }
    }

    private final Map<String, String> ways = new HashMap<>();
    private final KafkaConsumer<String, String> consumer;
    private final List<Task> tasks = new ArrayList<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final long queue;
    /** An application with a queue or workers builds the offsets that it commits, and those have no leader epoch. */
    private final boolean buildsOffsets;
    private final Set<TopicPartition> pausedByScript = new HashSet<>();
    private boolean isBacklogged;
    private boolean reportedPause;
    private long retryAt = 0;
    private int told = 0;
    private long looked = System.nanoTime();
    private long worked = 0;
    private volatile boolean goesOn = true;

    /** Nobody can do the work on a record, and the application doesn't catch that. */
    private static final class WorkFailed extends Exception {}

    private Member(String[] words) {
        Properties settings = new Properties();
        for (int i = 1; i < words.length; i++) {
            String[] pair = words[i].split("=", 2);
            if (pair[0].contains(".")) {
                settings.put(pair[0], pair[1]);
            } else {
                ways.put(pair[0], pair[1]);
            }
        }
        OUTSIDE.println("@group " + settings.get("group.id"));
        queue = Long.parseLong(ways.getOrDefault("queue", "0"));
        buildsOffsets = 0 < queue || 1 < Integer.parseInt(ways.get("workers"));
        if (0 < queue) {
            // So there is room for whatever a poll brings.
            settings.put("max.poll.records", "1");
        }
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(words[0]), this);
    }

    public static void main(String[] words) throws Exception {
        Member member = new Member(words);
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            member.goesOn = false;
            member.consumer.wakeup();
            try {
                main.join();
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }));
        OUTSIDE.println("@starts " + member.ways.get("called"));
        try {
            member.live();
        } catch (InvalidOffsetException nobodyChooses) {
            OUTSIDE.println("@throws " + nobodyChooses.getClass().getSimpleName());
        } catch (WorkFailed nobodyCatches) {
            OUTSIDE.println("@throws " + nobodyCatches.getClass().getSimpleName());
        } catch (WakeupException ends) {
            // It was asked to end.
        }
        member.consumer.close();
    }

    private void live() throws Exception {
        // close() commits the position, so an application with auto-commit first finishes what it has polled.
        boolean finishesBatch = ways.get("commit").equals("auto") && queue == 0;
        while (goesOn || finishesBatch && !tasks.isEmpty()) {
            handleRequest();
            work();
            boolean isBusy = queue == 0 && !tasks.isEmpty();
            if (isBusy) {
                Thread.sleep(5);
                continue;
            }
            // A seek or a reset changes the position as well.
            if (!ways.get("commit").equals("auto") && retryAt <= System.currentTimeMillis()) {
                commit();
            }
            poll();
        }
    }

    /** Does the records, so many at a time, each begun in its order. */
    private void work() throws Exception {
        long looks = System.nanoTime();
        // While somebody looks at the cluster, no work gets done: what is told of a moment takes a while to be seen.
        worked += goesOn && Files.exists(Path.of(ways.get("rest"))) ? 0 : looks - looked;
        looked = looks;
        long now = worked / 1_000_000;
        long slow = readNumber("slow", 0);
        int workers = Integer.parseInt(ways.get("workers"));
        for (int i = 0; i < tasks.size() && i < workers;) {
            Task task = tasks.get(i);
            task.begun = task.begun < 0 ? now : task.begun;
            boolean isFirst = ways.containsKey("first") && task.record.offset() == 0;
            long cost = Long.parseLong(ways.get(isFirst ? "first" : "each")) + slow;
            if (now < task.begun + cost) {
                i++;
            } else if (String.valueOf(task.record.offset()).equals(ways.get("fails"))) {
                fail(task);
            } else {
                tasks.remove(i);
                OUTSIDE.println("@did " + task.partition + " " + task.record.offset() + " " + name(task.record) + " " + Times.now());
            }
        }
        tell();
    }

    /** The work on a record has failed: it is tried again, then put aside or skipped, or else the application ends. */
    private void fail(Task task) throws WorkFailed {
        task.failed++;
        task.begun = -1;
        if (task.failed <= Integer.parseInt(ways.get("retries"))) {
            return;
        }
        if (Boolean.parseBoolean(ways.get("aside"))) {
            OUTSIDE.println("@aside " + task.partition + " " + task.record.offset() + " " + name(task.record));
        } else if (!Boolean.parseBoolean(ways.get("skips"))) {
            throw new WorkFailed();
        }
        tasks.remove(task);
    }

    private static String name(ConsumerRecord<String, String> record) {
        return record.value() != null ? record.value()
            : new String(record.headers().lastHeader(Clients.NAME).value(), StandardCharsets.UTF_8);
    }

    private long readNumber(String setting, long fallback) throws Exception {
        Path file = Path.of(ways.get(setting));
        String text = Files.exists(file) ? Files.readString(file).trim() : "";
        return text.isEmpty() ? fallback : Long.parseLong(text);
    }

    /** Executes `pause`, `resume` or `seek PARTITION=TARGET…` from a file, and deletes the file to acknowledge it. */
    private void handleRequest() throws Exception {
        Path file = Path.of(ways.get("request"));
        if (!Files.exists(file)) {
            return;
        }
        String[] arguments = Files.readString(file).split("[ =]");
        if (arguments[0].equals("pause")) {
            consumer.pause(consumer.assignment());
            pausedByScript.addAll(consumer.assignment());
        } else if (arguments[0].equals("resume")) {
            pausedByScript.clear();
        }
        for (int i = 1; i < arguments.length; i += 2) {
            for (TopicPartition partition : consumer.assignment()) {
                if (partition.toString().equals(arguments[i])) {
                    seek(partition, arguments[i + 1]);
                }
            }
        }
        updatePause();
        Files.delete(file);
    }

    private void seek(TopicPartition partition, String target) {
        switch (target) {
            case "earliest" -> consumer.seekToBeginning(List.of(partition));
            case "latest" -> consumer.seekToEnd(List.of(partition));
            default -> consumer.seek(partition, Long.parseLong(target));
        }
        tasks.removeIf(task -> task.partition.equals(partition));
        positions.put(partition, consumer.position(partition));
        OUTSIDE.println("@at " + partition + " " + positions.get(partition));
    }

    /** Pauses while the queue is full. The script's pause is never renewed, so Kafka decides whether it survives a rebalance. */
    private void updatePause() throws Exception {
        pausedByScript.retainAll(consumer.paused());
        long resumeAt = readNumber("resume-at", queue);
        isBacklogged = 0 < queue && (queue <= tasks.size() || isBacklogged && resumeAt < tasks.size());
        if (isBacklogged) {
            consumer.pause(consumer.assignment());
        } else {
            consumer.resume(consumer.paused().stream().filter(it -> !pausedByScript.contains(it)).toList());
        }
        // Scenarios call a full queue a pause only with `resume-at`.
        boolean isPaused = !pausedByScript.isEmpty() || isBacklogged && resumeAt < queue;
        if (isPaused != reportedPause) {
            reportedPause = isPaused;
            OUTSIDE.println("@paused " + isPaused);
        }
    }

    private void poll() throws Exception {
        updatePause();
        // With work in hand it has to look at that again soon.
        boolean isNew = false;
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(tasks.isEmpty() ? 200 : 5))) {
            Task task = new Task(record);
            tasks.add(task);
            isNew = true;
            retryAt = 0;
            // The first poll may bring something at once, and its position is behind that.
            if (committed.putIfAbsent(task.partition, record.offset()) == null) {
                OUTSIDE.println("@at " + task.partition + " " + record.offset());
            }
        }
        tell();
        for (TopicPartition partition : consumer.assignment()) {
            try {
                long position = consumer.position(partition, Duration.ofMillis(1));
                if (!Long.valueOf(position).equals(positions.put(partition, position))) {
                    OUTSIDE.println("@at " + partition + " " + position);
                }
                committed.putIfAbsent(partition, position);
            } catch (org.apache.kafka.common.errors.TimeoutException notKnownYet) {
                // It asks again.
            }
        }
        if (isNew && ways.get("commit").equals("before")) {
            commit();
        }
    }

    /** Commits how far it is, up to the first record that is not done, unless it commits first of all. */
    private void commit() {
        Map<TopicPartition, OffsetAndMetadata> news = new HashMap<>();
        for (Map.Entry<TopicPartition, Long> entry : positions.entrySet()) {
            long safe = entry.getValue();
            for (Task task : tasks) {
                if (ways.get("commit").equals("after") && task.partition.equals(entry.getKey())) {
                    safe = Math.min(safe, task.record.offset());
                }
            }
            if (!Long.valueOf(safe).equals(committed.put(entry.getKey(), safe))) {
                news.put(entry.getKey(), new OffsetAndMetadata(safe));
            }
        }
        if (news.isEmpty()) {
            return;
        }
        try {
            if (buildsOffsets) {
                consumer.commitSync(news);
            } else {
                consumer.commitSync();
            }
        } catch (CommitFailedException | org.apache.kafka.common.errors.RebalanceInProgressException refused) {
            OUTSIDE.println("@refused " + refused.getClass().getSimpleName());
        } catch (WakeupException ends) {
            throw ends;
        } catch (KafkaException failed) {
            // With commit=before, commitSync() is called again when the next poll returns records.
            if (buildsOffsets || ways.get("commit").equals("after")) {
                news.keySet().forEach(partition -> committed.put(partition, -1L));
            }
            retryAt = System.currentTimeMillis() + RETRY_PAUSE_MS;
            OUTSIDE.println("@failed " + failed.getClass().getSimpleName());
        }
    }

    private void tell() {
        if (told != tasks.size()) {
            told = tasks.size();
            OUTSIDE.println("@hand " + told);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        // Where it begins is known when it has polled.
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        release(partitions, "revoked");
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        release(partitions, "lost");
    }

    private void release(Collection<TopicPartition> partitions, String how) {
        for (TopicPartition partition : partitions) {
            positions.remove(partition);
            committed.remove(partition);
            OUTSIDE.println("@lets " + partition + " " + how);
        }
    }
}
