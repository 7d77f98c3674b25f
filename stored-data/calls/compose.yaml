# Listeners and ports are left out.
x-settings: &settings
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR:-2}

services:
  kafka-1:
    image: apache/kafka:4.1.0
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_BROKER_RACK: east
  kafka-2:
    image: apache/kafka:4.1.0
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_BROKER_RACK: east
  kafka-3:
    image: apache/kafka:4.1.0
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_BROKER_RACK: west
