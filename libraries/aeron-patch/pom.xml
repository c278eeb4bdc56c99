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
  <artifactId>aeron-patch</artifactId>
  <name>aeron-patch</name>
  <description>Modified copy of io.aeron:aeron-cluster:${aeron.version} and io.aeron:aeron-archive:${aeron.version}, with additional Raft safety rules</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <properties>
    <!-- The patches address lines by number, so they apply to exactly these sources. See docs/contributors/consensus.md. -->
    <cluster.sources.sha256>e07b5f1e2bd581c5a4d41f18e15160b6887773413dd6624628dafe70116a6de9</cluster.sources.sha256>
    <cluster.classes.sha256>4c5ca12031b9c151af24951ffe320ccc58e61581ea7968a61ef795370bdc01d7</cluster.classes.sha256>
    <archive.sources.sha256>656be863801fe00119b4a76e0efc71ab110fd076d20ff761108cc4ce098e4163</archive.sources.sha256>
    <archive.classes.sha256>6774a97be865c34020e923e58d931f1d8eade6f683698b9cc813d1343fec4943</archive.classes.sha256>

    <original.sources>${project.build.directory}/original-sources</original.sources>
    <patched.sources>${project.build.directory}/generated-sources/aeron</patched.sources>
    <made.resources>**</made.resources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <!-- The originals are inputs of this build only. Their scope keeps them off the class path of other modules. -->
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
      <version>${aeron.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
      <version>${aeron.version}</version>
      <classifier>sources</classifier>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-archive</artifactId>
      <version>${aeron.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-archive</artifactId>
      <version>${aeron.version}</version>
      <classifier>sources</classifier>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-annotations</artifactId>
      <version>${aeron.version}</version>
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
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>apply-patches</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="verify">
                  <attribute name="jar"/>
                  <attribute name="sha256"/>
                  <sequential>
                    <fail message="@{jar} does not have the pinned SHA-256 checksum: see docs/contributors/consensus.md">
                      <condition>
                        <not><checksum file="@{jar}" algorithm="SHA-256" property="@{sha256}"/></not>
                      </condition>
                    </fail>
                  </sequential>
                </macrodef>
                <verify jar="${io.aeron:aeron-cluster:jar:sources}" sha256="${cluster.sources.sha256}"/>
                <verify jar="${io.aeron:aeron-cluster:jar}" sha256="${cluster.classes.sha256}"/>
                <verify jar="${io.aeron:aeron-archive:jar:sources}" sha256="${archive.sources.sha256}"/>
                <verify jar="${io.aeron:aeron-archive:jar}" sha256="${archive.classes.sha256}"/>
                <unzip src="${io.aeron:aeron-cluster:jar:sources}" dest="${original.sources}"/>
                <unzip src="${io.aeron:aeron-archive:jar:sources}" dest="${original.sources}"/>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg file="src/build/java/ApplyPatches.java"/>
                  <arg file="src/main/patches"/>
                  <arg file="${original.sources}"/>
                  <arg file="${patched.sources}"/>
                  <arg file="${project.build.outputDirectory}/io/aeron/patch/patched-classes.txt"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>add-unchanged-classes</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Ant copies nothing over a newer file, so the classes that have just been compiled stay. -->
                <copy todir="${project.build.outputDirectory}">
                  <zipfileset src="${io.aeron:aeron-cluster:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${io.aeron:aeron-archive:jar}" excludes="META-INF/**"/>
                </copy>
                <copy todir="${project.build.outputDirectory}/META-INF">
                  <fileset dir="${project.basedir}/../.." includes="LICENSE,NOTICE"/>
                </copy>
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
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${patched.sources}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Aeron's annotation processors generate version classes, which are taken from its jars instead. -->
          <proc>none</proc>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
