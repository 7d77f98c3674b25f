version: "3"
services:
  zk:
    image: zookeeper
    environment:
      ZOO_SERVERS: server.1=zk:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
  kafka:
    image: wurstmeister/kafka:2.11-0.10.2.2
    deploy:
      replicas: 3
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_CREATE_TOPICS: "clicks:6:2,views:1:1"
  manager:
    image: example/kafka-manager
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
