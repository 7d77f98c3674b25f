package lab;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** An application that leaves every Kafka setting to its configuration. It prints what happens to each record. */
@SpringBootApplication
public class Orders {
    private static final int RECORDS = 200;

    @Value("${lab.fails:none}")
    private String failing;

    @KafkaListener(topics = "orders", groupId = "orders", autoStartup = "${lab.listens:false}")
    void process(String order) throws InterruptedException {
        if (order.equals(failing)) {
            IO.println("@attempt " + order);
            throw new IllegalStateException("this order always fails");
        }
        Thread.sleep(60);
        IO.println("@processed " + order);
    }

    private static void send(KafkaTemplate<String, String> template) throws InterruptedException {
        for (int number = 0; number < RECORDS; number++) {
            String order = Integer.toString(number);
            template.send("orders", order).whenComplete((_, error) -> IO.println((error == null ? "@acked " : "@failed ") + order));
            Thread.sleep(50);
        }
        template.flush();
    }

    private static void printTopic(String servers) {
        var partitions = List.of(new TopicPartition("orders", 0));
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", servers), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long end = consumer.endOffsets(partitions).get(partitions.getFirst());
            while (consumer.position(partitions.getFirst()) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> IO.println("@stored " + record.value()));
            }
        }
    }

    @SuppressWarnings("unchecked")
    static void main(String[] arguments) throws InterruptedException {
        var context = SpringApplication.run(Orders.class, arguments);
        var environment = context.getEnvironment();
        if (!environment.containsProperty("lab.listens")) {
            send(context.getBean(KafkaTemplate.class));
            printTopic(environment.getRequiredProperty("spring.kafka.bootstrap-servers"));
            context.close();
        }
    }
}
