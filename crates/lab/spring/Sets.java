package lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Generates sets of configuration files, starts {@link Settings} with each, and prints the files and the settings. */
public class Sets {
    private static final String RESOURCES = "src/main/resources/";
    private static final List<String> PROFILES = List.of("prod", "eu", "mq", "dev");

    private final Random random;
    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final boolean hasResources;
    private int imports;

    private Sets(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        hasResources = chance(50);
    }

    /** The arguments are an empty folder, the first seed and the number of sets. */
    public static void main(String[] arguments) throws Exception {
        int left = Integer.parseInt(arguments[2]);
        for (long seed = Long.parseLong(arguments[1]); left > 0; seed++) {
            var set = new Sets(seed);
            set.generate();
            var settings = set.start(Path.of(arguments[0], Long.toString(seed)));
            // Spring refuses some sets, and then there is nothing to compare.
            if (!settings.isEmpty()) {
                IO.println("=== " + seed + " " + String.join(" ", settings));
                set.files.forEach((path, text) -> IO.print("==> " + path + "\n" + text));
                left--;
            }
        }
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    private String profile() {
        return PROFILES.get(random.nextInt(PROFILES.size()));
    }

    private void generate() {
        var root = hasResources ? RESOURCES : "";
        var main = settings();
        main.put("spring.kafka.producer.client-id", "shop");
        main.put("spring.kafka.consumer.group-id", "shop");
        if (chance(75)) main.put("spring.profiles.active", pick(profile(), profile() + "," + profile(), "${STAGE:" + profile() + "}"));
        else if (chance(40)) main.put("spring.profiles.default", profile());
        if (chance(20)) main.put("spring.profiles.include", profile());
        if (chance(30)) {
            var group = "spring.profiles.group." + profile();
            if (chance(50)) main.put(group, profile() + "," + profile());
            else List.of(0, 1).forEach(index -> main.put(group + "[" + index + "]", profile()));
        }
        write(root + "application" + extension(), main, 0);
        var folders = new ArrayList<>(List.of(root, root, root + "config/", "config/", "config/site/", ""));
        if (chance(15)) {
            environment.put(pick("SPRING_CONFIG_ADDITIONALLOCATION", "SPRING_CONFIG_ADDITIONAL_LOCATION"), "file:./ops/");
            write("ops/application" + extension(), settings(), 0);
            folders.add("ops/");
        }
        for (var profile : PROFILES) {
            for (int count = pick(0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2); count > 0; count--) {
                write(folders.get(random.nextInt(folders.size())) + "application-" + profile + extension(), settings(), 0);
            }
        }
        for (int count = random.nextInt(3); count > 0; count--) {
            write(folders.get(random.nextInt(folders.size())) + "application" + extension(), settings(), 0);
        }
        if (chance(5)) write("old/application" + extension(), settings(), 2);
        generateEnvironment();
    }

    private void generateEnvironment() {
        if (chance(25)) environment.put("SPRING_PROFILES_ACTIVE", pick(profile(), profile() + "," + profile()));
        if (chance(10)) environment.put("SPRING_PROFILES_INCLUDE", profile());
        if (chance(15)) environment.put("STAGE", profile());
        if (chance(25)) environment.put(pick("KAFKA_ACKS", "TUNING_DURABILITY"), acks());
        if (chance(10)) environment.put(pick("SPRING_KAFKA_PRODUCER_ACKS", "SPRING_KAFKA_PROPERTIES_ACKS", "spring_kafka_producer_acks"), acks());
        if (chance(10)) environment.put(pick("SPRING_KAFKA_CONSUMER_AUTOOFFSETRESET", "SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET"), pick("earliest", "latest"));
        if (chance(12)) environment.put("SPRING_APPLICATION_JSON", pick("{\"spring\":{\"kafka\":{\"producer\":{\"acks\":\"%s\"}}}}", "{\"tuning.durability\": \"%s\"}").formatted(acks()));
        for (var variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            var option = pick("-Dspring.kafka.producer.acks=" + acks(), "-DKAFKA_ACKS=" + acks(), "-Dspring.profiles.active=" + profile());
            if (chance(12)) environment.put(variable, "-Xmx256m " + option);
        }
        if (!environment.isEmpty()) {
            var text = new StringBuilder("no_proxy=localhost\n");
            environment.forEach((name, value) -> text.append(name + "='" + value + "'\n"));
            files.put("prod.env", text.toString());
        }
    }

    private String extension() {
        return pick(".yml", ".yml", ".yaml", ".properties");
    }

    private String acks() {
        return pick("all", "all", "-1", "1", "1", "0");
    }

    private Map<String, String> settings() {
        var settings = new LinkedHashMap<String, String>();
        settings.put("server.port", "8080");
        var acks = pick(acks(), acks(), acks(), "${KAFKA_ACKS:" + acks() + "}", "${tuning.durability:" + acks() + "}");
        if (chance(55)) settings.put("spring.kafka." + pick("producer.acks", "producer.acks", "producer.acks", "properties.acks", "producer.properties.acks"), acks);
        if (chance(15)) settings.put("tuning.durability", acks());
        if (chance(10)) settings.put("spring.kafka.producer.retries", pick("0", "3"));
        if (chance(10)) settings.put("spring.kafka.producer.properties[enable.idempotence]", "false");
        if (chance(40)) settings.put("spring.kafka." + pick("consumer.auto-offset-reset", "consumer.autoOffsetReset", "properties.auto.offset.reset"), pick("earliest", "earliest", "latest"));
        if (chance(10)) settings.put("spring.kafka.consumer.enable-auto-commit", pick("true", "false"));
        if (chance(5)) settings.put("spring.kafka." + pick("consumer.isolation-level", "properties.isolation.level"), "read_committed");
        return settings;
    }

    /** Writes a file with more documents, each of which can import further files. */
    private void write(String path, Map<String, String> first, int depth) {
        if (files.putIfAbsent(path, "") != null) return;
        var documents = new ArrayList<>(List.of(first));
        while (chance(25)) {
            var document = settings();
            if (chance(85)) document.put("spring.config.activate.on-profile", pick(profile(), profile(), "!" + profile(), profile() + " & " + profile(), profile() + "," + profile()));
            documents.add(document);
        }
        var isYaml = !path.endsWith(".properties");
        var texts = new ArrayList<String>();
        for (var document : documents) {
            if (depth < 2 && chance(25)) document.put("spring.config.import", imported(path, depth) + (chance(25) ? "," + imported(path, depth) : ""));
            var text = new StringBuilder();
            document.forEach((key, value) -> text.append(isYaml ? "\"" + key + "\": \"" + value + "\"\n" : key + "=" + value + "\n"));
            texts.add(text.toString());
        }
        files.put(path, String.join(isYaml ? "---\n" : "#---\n", texts));
    }

    /** Writes a file, and returns the location with which another one imports it. */
    private String imported(String importer, int depth) {
        if (chance(10) && files.putIfAbsent(".env", "KAFKA_ACKS=" + acks() + "\n") == null) return "optional:file:.env[.properties]";
        var name = pick("", "", "shared/") + "extra" + ++imports;
        var extension = extension();
        var place = pick("", "file:./", hasResources ? "classpath:" : "");
        var folder = switch (place) {
            case "" -> importer.substring(0, importer.lastIndexOf('/') + 1);
            case "classpath:" -> RESOURCES;
            default -> "";
        };
        write(folder + name + extension, settings(), depth + 1);
        if (chance(30)) write(folder + name + "-" + profile() + extension, settings(), 2);
        return pick("", "optional:") + place + name + extension;
    }

    private List<String> start(Path folder) throws IOException {
        for (var file : files.entrySet()) {
            var path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        var classpath = System.getProperty("java.class.path") + File.pathSeparator + RESOURCES;
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classpath, "lab.Settings");
        builder.environment().clear();
        builder.environment().putAll(environment);
        try (var output = builder.directory(folder.toFile()).redirectErrorStream(true).start().inputReader()) {
            return output.lines().filter(line -> line.startsWith("@")).map(line -> line.substring(1)).toList();
        }
    }
}
