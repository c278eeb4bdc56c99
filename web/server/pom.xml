<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.unidatum.exchange</groupId>
    <artifactId>exchange-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>web-pages</artifactId>
  <name>web-pages</name>
  <description>Packages the web pages and serves them</description>

  <dependencies>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>api-docs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-web</artifactId>
    </dependency>
    <dependency>
      <!-- Served to browsers: charts. -->
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
    </dependency>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>test-harness</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The other pages import the trading page's modules from their parent folder, so they are packaged below it. -->
    <resources>
      <resource>
        <directory>../trading</directory>
        <targetPath>io/unidatum/exchange/web</targetPath>
      </resource>
      <resource>
        <directory>../console</directory>
        <targetPath>io/unidatum/exchange/web/desk</targetPath>
      </resource>
      <resource>
        <directory>../status</directory>
        <targetPath>io/unidatum/exchange/web/status</targetPath>
      </resource>
      <resource>
        <directory>../proof</directory>
        <targetPath>io/unidatum/exchange/web/proof</targetPath>
      </resource>
    </resources>
  </build>
</project>
