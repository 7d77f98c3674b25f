spring:
  kafka:
    producer:
      acks: 1
      retries: 3
    consumer:
      auto-offset-reset: earliest
