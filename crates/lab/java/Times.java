import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** When something first happened to each record, in microseconds since 1970. */
final class Times {
    private final Map<String, Long> times = new ConcurrentHashMap<>();

    static long now() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    void add(String record) {
        times.putIfAbsent(record, now());
    }

    /** {@code RECORD=TIME …} */
    @Override
    public String toString() {
        return times.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue()).collect(Collectors.joining(" "));
    }
}
