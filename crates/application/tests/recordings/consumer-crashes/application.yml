spring:
  kafka:
    producer:
      properties:
        linger:
          ms: 20
        request.timeout.ms: 130000
    consumer:
      enable-auto-commit: yes
      auto-offset-reset: earliest
      heartbeat-interval: 2s
      properties:
        session.timeout.ms: 10000
