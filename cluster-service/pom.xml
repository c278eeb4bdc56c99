<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.unidatum.exchange</groupId>
    <artifactId>exchange-parent</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>cluster-service</artifactId>
  <name>cluster-service</name>
  <description>The state machine and the node that hosts it in Aeron Cluster</description>

  <dependencies>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>sbe-schemas</artifactId>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>order-book</artifactId>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>aeron-patch</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>
</project>
