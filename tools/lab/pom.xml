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

  <artifactId>echofield-lab</artifactId>
  <name>EchoField laboratory</name>
  <description>Simulator, crash tests and benchmarks; and the tests of the whole distribution.</description>

  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-sim</artifactId>
    </dependency>
    <!-- Found by its JDBC address. -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <properties>
    <it.required>true</it.required>
    <tests.jvms>1C</tests.jvms>
    <!-- Made by tools/cli. -->
    <dist>${project.basedir}/../target/dist</dist>
  </properties>

  <build>
    <plugins>
      <!-- target/libraries.txt: the libraries of all modules with their licences, for tools/package. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <excludedScopes>test</excludedScopes>
              <fileTemplate>${project.basedir}/src/main/libraries.ftl</fileTemplate>
              <force>true</force>
              <failOnMissing>true</failOnMissing>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <thirdPartyFilename>libraries.txt</thirdPartyFilename>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Adds lib/lab/ to the distribution: our jars, and what benchmarks are compared with. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete file="${dist}-lab.stamp"/>
                <delete dir="${dist}/lib/lab"/>
                <copy todir="${dist}/lib/lab" file="${io.echofield.swarmkit:echofield-sim:jar}"/>
                <copy todir="${dist}/lib/lab" file="${project.build.directory}/${project.build.finalName}.jar"/>
                <!-- 1 MB for each platform: the kinds of machine that echofield runs on. -->
                <zip destfile="${dist}/lib/lab/sqlite-jdbc-${sqlite-jdbc.version}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.xerial:sqlite-jdbc:jar}" excludes="org/sqlite/native/**"/>
                  <zipfileset src="${org.xerial:sqlite-jdbc:jar}"
                      includes="org/sqlite/native/Linux/x86_64/**,org/sqlite/native/Linux/aarch64/**"/>
                </zip>
                <!-- Baselines on Node.js; npm fetches their libraries on first use. -->
                <copy todir="${dist}/lib/lab/peers">
                  <fileset dir="${project.basedir}/bench/peers" defaultexcludes="false"
                      includes="*.mjs,sides/*.mjs,package.json,package-lock.json,.npmrc"/>
                </copy>
                <touch file="${dist}-lab.stamp" datetime="${build.began}" pattern="${maven.build.timestamp.format}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
          <artifactId>echofield-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.seleniumhq.selenium</groupId>
          <artifactId>selenium-chrome-driver</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.deque.html.axe-core</groupId>
          <artifactId>selenium</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <echofield.home>${dist}</echofield.home>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
