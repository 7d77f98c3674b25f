import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The clients of a cluster in the lab: an operator, producers and a consumer. They are told what to do by lines of words on
 * the standard input; each line gets one line back, `ok …` or `error NAME …`, with line breaks written as \n.
 */
public final class Clients {
    /** What Kafka's programs print. */
    private static final ByteArrayOutputStream PRINTED = new ByteArrayOutputStream();

    private final String servers;
    private final Producers producers = new Producers(this::common);
    private final Traffic traffic = new Traffic();
    private final Load load = new Load();
    private final Times received = new Times();
    private Admin admin;
    private volatile Reader reader;

    private Clients(String servers) {
        this.servers = servers;
    }

    public static void main(String[] arguments) throws Exception {
        stayAlive();
        Clients clients = new Clients(arguments[0]);
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        // Once and for all: Scala's programs go on printing to the stream that they found first.
        System.setOut(new PrintStream(PRINTED, true, StandardCharsets.UTF_8));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String reply;
            try {
                reply = "ok " + clients.answer(line.split(" "));
            } catch (Throwable thrown) {
                Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
                reply = "error " + Errors.forException(cause).name() + " " + cause;
            }
            out.println(reply.replace("\\", "\\\\").replace("\n", "\\n"));
        }
        Runtime.getRuntime().halt(0);
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "tool":
                return tool(words[1], Arrays.copyOfRange(words, 2, words.length));
            case "dump":
                return Copies.dump(words);
            case "nodes":
                return admin().describeCluster().nodes().get().stream()
                    .map(node -> String.valueOf(node.id())).sorted().collect(Collectors.joining(","));
            case "create":
                return create(words);
            case "send":
                return producers.send(words);
            case "traffic":
                return traffic.start(servers, words, producers::hear);
            case "fill":
                return load.fill(servers, words);
            case "load":
                return load.start(servers, words);
            case "load-totals":
                return load.totals();
            case "offset-sum":
                return Copies.offsetSum(words);
            case "traffic-off":
                load.stop();
                return traffic.stop();
            case "traffic-records":
                return traffic.records(words[1]);
            case "send-times":
                return traffic.sent.toString();
            case "ack-times":
                return traffic.acked.toString();
            case "receive-times":
                return received.toString();
            case "prepare":
                return producers.prepare(words[1], words[2]);
            case "prepare-transactions":
                return producers.prepareTransactions();
            case "max-in-flight":
                return producers.setMaxInFlight(words[1]);
            case "crash-producers":
                return producers.crash();
            case "start-producers":
                return producers.start();
            case "begin":
                return producers.begin(words[1], words[2]);
            case "offset":
                return offset(new TopicPartition(words[1], Integer.parseInt(words[2])), words[3]);
            case "heard":
                return producers.outcome(words[1]);
            case "end":
                return producers.end(words[1], words[2]);
            case "end-delayed":
                return producers.endDelayed(admin(), words[1], words[2]);
            case "deliver":
                return producers.deliver(words[1]);
            case "consume":
                return consume(words);
            case "read":
                return reader == null ? "none" : reader.told();
            case "committed":
                return committed(words[1]);
            case "owners":
                return owners(words[1]);
            case "elect":
                return elect(words);
            case "reassign":
                return reassign(words);
            case "grow":
                admin().createPartitions(Map.of(words[1], NewPartitions.increaseTo(Integer.parseInt(words[2])))).all().get();
                return "";
            case "delete":
                TopicPartition partition = new TopicPartition(words[1], Integer.parseInt(words[2]));
                admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(Long.parseLong(words[3])))).all().get();
                return "";
            case "set":
                return set(ConfigResource.Type.TOPIC, words[1], words[2], words[3]);
            case "set-cluster":
                return set(ConfigResource.Type.BROKER, "", words[1], words[2]);
            case "throttle":
                return set(ConfigResource.Type.BROKER, words[1], "follower.replication.throttled.rate", words[2]);
            case "leader-throttle":
                return set(ConfigResource.Type.BROKER, words[1], "leader.replication.throttled.rate", words[2]);
            case "create-topic":
                admin().createTopics(List.of(new NewTopic(words[1], Integer.parseInt(words[2]), Short.parseShort(words[3])))).all().get();
                return "";
            case "move":
                TopicPartitionReplica replica =
                    new TopicPartitionReplica(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
                admin().alterReplicaLogDirs(Map.of(replica, words[4])).all().get();
                return "";
            case "unregister":
                admin().unregisterBroker(Integer.parseInt(words[1])).all().get();
                return "";
            default:
                throw new IllegalArgumentException("no such word: " + words[0]);
        }
    }

    private Properties defaults() {
        Properties defaults = new Properties();
        defaults.put("bootstrap.servers", servers);
        return defaults;
    }

    /** The settings of a client that finds a new leader before the script's next line. */
    private Properties common() {
        Properties common = defaults();
        common.put("metadata.max.age.ms", "500");
        common.put("reconnect.backoff.max.ms", "200");
        return common;
    }

    private Admin admin() {
        if (admin == null) {
            Properties settings = common();
            settings.put("metadata.max.age.ms", "2000");
            settings.put("request.timeout.ms", "5000");
            settings.put("default.api.timeout.ms", "8000");
            admin = Admin.create(settings);
        }
        return admin;
    }

    /** tool CLASS ARGUMENT…: what one of Kafka's own programs prints. */
    private static String tool(String name, String[] arguments) throws Exception {
        PRINTED.reset();
        try {
            run(Class.forName(name), arguments);
        } catch (IllegalStateException ended) {
            throw new IllegalStateException(ended.getMessage() + ": " + PRINTED.toString(StandardCharsets.UTF_8));
        }
        return PRINTED.toString(StandardCharsets.UTF_8);
    }

    private static void run(Class<?> program, String[] arguments) throws Exception {
        // Some catch the end of their process themselves, and then say that they failed.
        String name = Arrays.stream(program.getDeclaredMethods()).map(Method::getName)
            .filter("mainNoExit"::equals).findAny().orElse("main");
        try {
            Method main = program.getDeclaredMethod(name, String[].class);
            main.setAccessible(true);
            Object code = main.invoke(null, (Object) arguments);
            // One of them returns 1 whenever it has printed what was asked for.
            if (code instanceof Integer && (int) code != 0 && PRINTED.size() == 0) {
                throw new IllegalStateException(program.getSimpleName() + " ended with " + code);
            }
        } catch (InvocationTargetException thrown) {
            if (!(thrown.getCause() instanceof ToolEnded) || !thrown.getCause().getMessage().equals("0")) {
                throw new IllegalStateException(program.getSimpleName() + " ended with " + thrown.getCause());
            }
        }
    }

    /** Kafka's programs end their process by a procedure that can be replaced; the class moved in 4.4. */
    private static void stayAlive() throws Exception {
        Class<?> exit;
        try {
            exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
        } catch (ClassNotFoundException beforeItMoved) {
            exit = Class.forName("org.apache.kafka.common.utils.Exit");
        }
        for (Method method : exit.getMethods()) {
            if (method.getName().equals("setExitProcedure")) {
                Class<?> procedure = method.getParameterTypes()[0];
                method.invoke(null, Proxy.newProxyInstance(procedure.getClassLoader(), new Class<?>[] {procedure},
                    (proxy, called, values) -> {
                        throw new ToolEnded((int) values[0]);
                    }));
            }
        }
    }

    /** Thrown where a program would end the process; its message is the exit code. */
    private static final class ToolEnded extends RuntimeException {
        ToolEnded(int code) {
            super(String.valueOf(code));
        }
    }

    /** create TOPIC 0,1,2;1,2,0 NAME=VALUE…: replicas of each partition, then configurations. */
    private String create(String[] words) throws Exception {
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        for (String replicas : words[2].split(";")) {
            assignments.put(assignments.size(), ids(replicas));
        }
        Map<String, String> settings = new HashMap<>();
        for (int i = 3; i < words.length; i++) {
            String[] setting = words[i].split("=");
            settings.put(setting[0], setting[1]);
        }
        admin().createTopics(List.of(new NewTopic(words[1], assignments).configs(settings))).all().get();
        return "";
    }

    /** What a record without a value is called, for the lab alone. */
    static final String NAME = "name";

    /** consume TOPIC PARTITION OFFSET|earliest|latest ISOLATION default|fast [RACK]. */
    private String consume(String[] words) {
        if (reader != null) {
            reader.goesOn = false;
        }
        Properties settings = words[5].equals("default") ? defaults() : common();
        settings.put("isolation.level", words[4]);
        settings.put("enable.auto.commit", "false");
        settings.put("auto.offset.reset", words[3].equals("earliest") ? "earliest" : "latest");
        if (words.length > 6) {
            settings.put("client.rack", words[6]);
            // The preferred read replica expires with the metadata.
            settings.remove("metadata.max.age.ms");
        }
        reader = new Reader(settings, new TopicPartition(words[1], Integer.parseInt(words[2])), words[3]);
        reader.start();
        return "";
    }

    /** offset TOPIC PARTITION earliest|tiered|stable|latest. */
    private String offset(TopicPartition partition, String which) throws Exception {
        OffsetSpec spec = switch (which) {
            case "earliest" -> OffsetSpec.earliest();
            // The clients before 3.9 don't have this method.
            case "tiered" -> (OffsetSpec) OffsetSpec.class.getMethod("latestTiered").invoke(null);
            default -> OffsetSpec.latest();
        };
        ListOffsetsOptions options =
            new ListOffsetsOptions(which.equals("latest") ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED);
        return String.valueOf(
            admin().listOffsets(Map.of(partition, spec), options).partitionResult(partition).get().offset());
    }

    /** committed GROUP: the offsets at which it would begin again. */
    private String committed(String group) throws Exception {
        return admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
            .filter(entry -> entry.getValue() != null)
            .map(entry -> entry.getKey() + "=" + entry.getValue().offset()).collect(Collectors.joining(" "));
    }

    /** owners GROUP: how many members it has, and which has which partition; that is not told while they are dealt anew. */
    private String owners(String group) throws Exception {
        Collection<MemberDescription> members =
            admin().describeConsumerGroups(List.of(group)).describedGroups().get(group).get().members();
        return "members=" + members.size() + members.stream()
            .flatMap(member -> member.assignment().topicPartitions().stream()
                .map(partition -> " " + partition + "=" + member.clientId()))
            .collect(Collectors.joining());
    }

    /** elect preferred|unclean TOPIC PARTITION. */
    private String elect(String[] words) throws Exception {
        ElectionType type = words[1].equals("unclean") ? ElectionType.UNCLEAN : ElectionType.PREFERRED;
        Set<TopicPartition> asked = Set.of(new TopicPartition(words[2], Integer.parseInt(words[3])));
        Optional<Throwable> error = admin().electLeaders(type, asked).partitions().get().values().iterator().next();
        return error.map(thrown -> Errors.forException(thrown).name()).orElse("");
    }

    /** reassign TOPIC PARTITION 1,2|cancel. */
    private String reassign(String[] words) throws Exception {
        Optional<NewPartitionReassignment> target = words[3].equals("cancel")
            ? Optional.empty() : Optional.of(new NewPartitionReassignment(ids(words[3])));
        TopicPartition partition = new TopicPartition(words[1], Integer.parseInt(words[2]));
        admin().alterPartitionReassignments(Map.of(partition, target)).all().get();
        return "";
    }

    private String set(ConfigResource.Type type, String resource, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change))).all().get();
        return "";
    }

    private static List<Integer> ids(String words) {
        return Arrays.stream(words.split(",")).map(Integer::valueOf).collect(Collectors.toList());
    }

    /** The consumer. */
    private final class Reader extends Thread {
        volatile boolean goesOn = true;
        private final KafkaConsumer<String, String> consumer;
        private final TopicPartition partition;
        private final String from;
        private final List<String> values = new ArrayList<>();
        private long position = -1;

        Reader(Properties settings, TopicPartition partition, String from) {
            this.consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            this.partition = partition;
            this.from = from;
            setDaemon(true);
        }

        @Override
        public void run() {
            consumer.assign(List.of(partition));
            if (from.equals("earliest")) {
                consumer.seekToBeginning(List.of(partition));
            } else if (from.equals("latest")) {
                consumer.seekToEnd(List.of(partition));
            } else {
                consumer.seek(partition, Long.parseLong(from));
            }
            while (goesOn) {
                try {
                    List<ConsumerRecord<String, String>> records = consumer.poll(Duration.ofMillis(200)).records(partition);
                    records.forEach(record -> received.add(String.valueOf(record.value())));
                    long next = consumer.position(partition, Duration.ofMillis(500));
                    synchronized (this) {
                        records.forEach(record -> values.add(record.value()));
                        position = next;
                    }
                } catch (org.apache.kafka.common.errors.TimeoutException nobodyAnswers) {
                    // It asks again.
                }
            }
            consumer.close();
        }

        synchronized String told() {
            return position + " " + String.join(" ", values);
        }
    }
}
