<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.echofield.swarmkit</groupId>
    <artifactId>echofield-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>echofield-features</artifactId>
  <name>EchoField features</name>
  <description>What a node does besides checking, repairing and syncing: one folder for each feature.</description>

  <properties>
    <tests.jvms>1C</tests.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-api</artifactId>
    </dependency>
    <!-- Home Assistant has an MQTT connection of its own. -->
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-links</artifactId>
    </dependency>
    <!-- Alerts are sent by its mail, ntfy and webhook clients. -->
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-host</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.inject</groupId>
      <artifactId>guice</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>guava</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!echofield.build</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.echofield.swarmkit</groupId>
          <artifactId>echofield-sim</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.echofield.swarmkit</groupId>
          <artifactId>echofield-fixtures</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
