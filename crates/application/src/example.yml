spring:
  kafka:
    bootstrap-servers: localhost:9092
    producer:
      acks: 1
      retries: 3
    consumer:
      group-id: orders
      auto-offset-reset: earliest
