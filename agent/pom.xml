<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.echofield.swarmkit</groupId>
    <artifactId>echofield-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>echofield-agent-modules</artifactId>
  <packaging>pom</packaging>
  <name>EchoField agent modules</name>

  <!--
    Each uses only modules above it; ARCHITECTURE.md has the diagram. Their parent is the root.

    Projects that depend on the agent do not inherit the versions that the root pins. So whatever a library would
    bring in another version is excluded there and named in the module: they get what is tested here.
  -->
  <modules>
    <module>core</module>
    <module>runtime</module>
    <module>fixtures</module>
    <module>sim</module>
    <module>store</module>
    <module>links</module>
    <module>host</module>
    <module>api</module>
    <!-- Late, so that its tests use the CPU time that compiling the last modules leaves. -->
    <module>sim-tests</module>
    <module>features</module>
    <module>app</module>
  </modules>

  <!-- So that "mvn install -pl agent -am" installs the agent. -->
  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-agent</artifactId>
    </dependency>
  </dependencies>
</project>
