package lab;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** Starts Spring Boot, and prints the settings that it gives the clients. It connects to nothing. */
@ImportAutoConfiguration(KafkaAutoConfiguration.class)
public class Settings {
    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(Settings.class, arguments)) {
            print(context.getBean(ProducerFactory.class).getConfigurationProperties(), "acks", "retries", "enable.idempotence");
            print(context.getBean(ConsumerFactory.class).getConfigurationProperties(), "auto.offset.reset", "enable.auto.commit", "isolation.level");
        }
    }

    private static void print(Map<?, ?> settings, String... names) {
        for (var name : names) {
            if (settings.containsKey(name)) {
                IO.println("@" + name + "=" + settings.get(name));
            }
        }
    }
}
