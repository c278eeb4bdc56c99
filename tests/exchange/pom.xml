<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.unidatum.exchange</groupId>
    <artifactId>exchange-parent</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>test-exchange</artifactId>
  <name>test-exchange</name>
  <description>The builder of an exchange inside a test's JVM</description>

  <!-- The modules that use the builder have these already. None is passed on, so that a dependency of their tests cannot
       change the libraries in a distribution. -->
  <dependencies>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>test-support</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>edge-gateway</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>md-publisher</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>ledger-adapter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>accounts</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
