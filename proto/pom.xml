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

  <artifactId>echofield-proto</artifactId>
  <name>EchoField wire schema</name>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <properties>
    <protoc>${project.build.directory}/protoc</protoc>
    <!-- Java's name of the CPU, unless a profile below has protoc's. -->
    <protoc.cpu>${os.arch}</protoc.cpu>
    <protoc.system>linux</protoc.system>
    <protoc.output>${project.build.directory}/generated-sources/protobuf</protoc.output>
    <!-- The parsers that protoc generates fall through from one case to the next. -->
    <lint.module>,-fallthrough</lint.module>
  </properties>

  <build>
    <sourceDirectory>${protoc.output}</sourceDirectory>
    <plugins>
      <!-- Names of variables and numbers of lines say little about generated code, and enlarge the package. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <debuglevel>source</debuglevel>
          <parameters>false</parameters>
        </configuration>
      </plugin>
      <!-- Runs protoc. The maintained plugin for that needs a newer Maven than Ubuntu 22.04 has. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protoc</artifactId>
            <version>${protobuf.version}</version>
            <classifier>${protoc.system}-${protoc.cpu}</classifier>
            <type>exe</type>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>protoc</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy tofile="${protoc}" overwrite="true">
                  <restrict>
                    <path refid="maven.plugin.classpath"/>
                    <name regex="protoc-[^/]*\.exe$"/>
                  </restrict>
                </copy>
                <chmod file="${protoc}" perm="755"/>
                <delete dir="${protoc}-output"/>
                <mkdir dir="${protoc}-output"/>
                <apply executable="${protoc}" dir="src/main/proto" relative="true" parallel="true" failonerror="true">
                  <arg value="--java_out=${protoc}-output"/>
                  <fileset dir="src/main/proto" includes="**/*.proto"/>
                </apply>
                <!-- Unchanged files keep their time, or Maven would compile all modules again. -->
                <copy todir="${protoc.output}" overwrite="true">
                  <fileset dir="${protoc}-output">
                    <different targetdir="${protoc.output}"/>
                  </fileset>
                </copy>
                <delete>
                  <fileset dir="${protoc.output}">
                    <present present="srconly" targetdir="${protoc}-output"/>
                  </fileset>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Golden tests run "protoc -decode" on checked-in bytes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <echofield.protoc>${protoc}</echofield.protoc>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>protoc-amd64</id>
      <activation><os><arch>amd64</arch></os></activation>
      <properties><protoc.cpu>x86_64</protoc.cpu></properties>
    </profile>
    <profile>
      <id>protoc-aarch64</id>
      <activation><os><arch>aarch64</arch></os></activation>
      <properties><protoc.cpu>aarch_64</protoc.cpu></properties>
    </profile>
    <profile>
      <id>protoc-i386</id>
      <activation><os><arch>i386</arch></os></activation>
      <properties><protoc.cpu>x86_32</protoc.cpu></properties>
    </profile>
    <profile>
      <id>protoc-ppc64le</id>
      <activation><os><arch>ppc64le</arch></os></activation>
      <properties><protoc.cpu>ppcle_64</protoc.cpu></properties>
    </profile>
    <profile>
      <id>protoc-s390x</id>
      <activation><os><arch>s390x</arch></os></activation>
      <properties><protoc.cpu>s390_64</protoc.cpu></properties>
    </profile>
    <profile>
      <id>protoc-mac</id>
      <activation><os><family>mac</family></os></activation>
      <properties><protoc.system>osx</protoc.system></properties>
    </profile>
    <profile>
      <id>protoc-windows</id>
      <activation><os><family>windows</family></os></activation>
      <properties><protoc.system>windows</protoc.system></properties>
    </profile>
  </profiles>
</project>
