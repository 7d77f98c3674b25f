spring:
  profiles:
    active: ${STAGE:prod}
  kafka:
    properties:
      acks: 0
      request.timeout.ms: 20000
    producer:
      acks: ${ORDER_ACKS:-1}
    consumer:
      auto_offset_reset: earliest
      max-poll-interval: 2m
---
spring:
  config.activate.on-profile: dev
  kafka.consumer.enable-auto-commit: true
---
spring:
  config.activate.on-profile: prod & !dev
  kafka.consumer.max-poll-records: 50
