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

  <artifactId>echofield-links</artifactId>
  <name>EchoField links</name>
  <description>MQTT, HTTP, shared folders, Meshtastic radios and the search for nearby brokers.</description>

  <properties>
    <it.required>true</it.required>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.paho</groupId>
      <artifactId>org.eclipse.paho.mqttv5.client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.paho</groupId>
      <artifactId>org.eclipse.paho.client.mqttv3</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jmdns</groupId>
      <artifactId>jmdns</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-api</artifactId>
        </exclusion>
      </exclusions>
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
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
