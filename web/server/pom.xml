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
  <artifactId>web-pages</artifactId>
  <name>web-pages</name>
  <description>Packages the web pages and the manual, and serves them</description>

  <properties>
    <pages>${project.build.outputDirectory}/io/unidatum/exchange/web</pages>
    <made.resources>io/unidatum/exchange/web/**,io/unidatum/exchange/docs/site/**</made.resources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.unidatum.exchange</groupId>
      <artifactId>runtime</artifactId>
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
    <!-- Only the build needs these four, to make the manual's pages from docs/. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>provided</scope>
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
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>../trading</directory>
        <targetPath>io/unidatum/exchange/web</targetPath>
      </resource>
      <resource>
        <directory>../operators-page</directory>
        <targetPath>io/unidatum/exchange/web/operators-page</targetPath>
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
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Removes only the files that have gone. Copying all pages anew would recompile the gateway on each build. -->
          <execution>
            <id>remove-old-pages</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete>
                  <fileset dir="${pages}" excludes="**/*.class,operators-page/,status/,proof/" erroronmissingdir="false">
                    <present present="srconly" targetdir="../trading"/>
                  </fileset>
                  <fileset dir="${pages}/operators-page" erroronmissingdir="false">
                    <present present="srconly" targetdir="../operators-page"/>
                  </fileset>
                  <fileset dir="${pages}/status" erroronmissingdir="false">
                    <present present="srconly" targetdir="../status"/>
                  </fileset>
                  <fileset dir="${pages}/proof" erroronmissingdir="false">
                    <present present="srconly" targetdir="../proof"/>
                  </fileset>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>make-pages</id>
            <phase>process-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>io.unidatum.exchange.docs.DocsBuilder</mainClass>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>${project.basedir}/../../docs</argument>
                <argument>${project.build.outputDirectory}/io/unidatum/exchange/docs/site</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- The jar holds the finished pages, without the code that makes them. -->
          <excludes>
            <exclude>io/unidatum/exchange/docs/*.*</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
