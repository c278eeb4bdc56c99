<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.unidatum.exchange</groupId>
    <artifactId>exchange-parent</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>sbe-schemas</artifactId>
  <name>sbe-schemas</name>
  <description>The SBE schemas, the one definition of every message, and the codecs generated from them</description>

  <properties>
    <sbe.staging>${project.build.directory}/sbe</sbe.staging>
    <sbe.output>${project.build.directory}/generated-sources/sbe</sbe.output>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>java</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <includeProjectDependencies>false</includeProjectDependencies>
          <includePluginDependencies>true</includePluginDependencies>
          <mainClass>uk.co.real_logic.sbe.SbeTool</mainClass>
          <systemProperties>
            <systemProperty>
              <key>sbe.output.dir</key>
              <value>${sbe.staging}</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.target.language</key>
              <value>Java</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.xinclude.aware</key>
              <value>true</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.types.package.override</key>
              <value>true</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.validation.stop.on.error</key>
              <value>true</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.validation.warnings.fatal</key>
              <value>true</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.decode.unknown.enum.values</key>
              <value>true</value>
            </systemProperty>
            <systemProperty>
              <key>sbe.java.generate.interfaces</key>
              <value>true</value>
            </systemProperty>
          </systemProperties>
          <arguments>
            <argument>${project.basedir}/src/main/resources/sbe/order-entry.xml</argument>
            <argument>${project.basedir}/src/main/resources/sbe/events.xml</argument>
            <argument>${project.basedir}/src/main/resources/sbe/market-data.xml</argument>
            <argument>${project.basedir}/src/main/resources/sbe/snapshot.xml</argument>
            <argument>${project.basedir}/src/main/resources/sbe/session.xml</argument>
            <argument>${project.basedir}/src/main/resources/sbe/public-data.xml</argument>
          </arguments>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <version>${sbe.version}</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The tool rewrites every codec, which would recompile nearly every module on each build. -->
          <execution>
            <id>take-changed-codecs</id>
            <phase>process-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${sbe.output}" overwrite="true">
                  <fileset dir="${sbe.staging}">
                    <different targetdir="${sbe.output}" ignoreFileTimes="true"/>
                  </fileset>
                </copy>
                <delete>
                  <fileset dir="${sbe.output}">
                    <present present="srconly" targetdir="${sbe.staging}"/>
                  </fileset>
                </delete>
                <delete dir="${sbe.staging}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${sbe.output}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- .ci/lint runs this plugin alone, so no earlier phase adds the codecs. -->
          <sourcepath>${project.build.sourceDirectory};${sbe.output}</sourcepath>
          <!-- The schemas describe the codecs. -->
          <excludePackageNames>io.unidatum.exchange.sbe.*</excludePackageNames>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
