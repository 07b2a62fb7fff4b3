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

  <artifactId>echofield-sim-tests</artifactId>
  <name>EchoField tests in the virtual swarm</name>
  <description>Tests of core, runtime and sim. No module depends on this one, so they run beside all other tests.</description>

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

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- As under "nice": these tests use the CPU time that the chain of the other modules leaves. -->
          <argLine>${test.jvm.flags} -XX:ThreadPriorityPolicy=1 -XX:JavaPriority5_To_OSPriority=7</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
