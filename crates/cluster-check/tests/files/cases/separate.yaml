services:
  controller:
    image: docker.io/bitnami/kafka:${TAG:-${DEFAULT_TAG:-3.9}}
    environment:
      - KAFKA_CFG_NODE_ID=0
      - KAFKA_CFG_PROCESS_ROLES=controller
  a:
    image: bitnami/kafka:3.9.0-debian-12-r1
    env_file: kafka.env
    environment:
      - KAFKA_CFG_NODE_ID=101
      - KAFKA_CFG_PROCESS_ROLES=broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@controller:9093
      - KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=2
      - KAFKA_MIN_INSYNC_REPLICAS=2
      - KAFKA_CFG_BROKER_RACK=${ZONE}
  b:
    extends: a
    environment: { KAFKA_CFG_NODE_ID: 205 }
