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

  <artifactId>echofield-host</artifactId>
  <name>EchoField host</name>
  <description>What touches the machine: health checks, actions and the delivery of alerts.</description>

  <properties>
    <tests.jvms>1C</tests.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-runtime</artifactId>
    </dependency>
    <!-- Of Angus Mail only what sends: no mailboxes. -->
    <dependency>
      <groupId>org.eclipse.angus</groupId>
      <artifactId>smtp</artifactId>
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
