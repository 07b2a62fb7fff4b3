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

  <artifactId>echofield-cli</artifactId>
  <name>EchoField command</name>

  <dependencies>
    <dependency>
      <groupId>io.echofield.swarmkit</groupId>
      <artifactId>echofield-broker-embed</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nayuki</groupId>
      <artifactId>qrcodegen</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <properties>
    <dist>${project.basedir}/../target/dist</dist>
    <!-- The class path of the agent, collected by its module. -->
    <agent.lib>${project.basedir}/../../agent/app/target/lib</agent.lib>
    <dist.keep>false</dist.keep>
    <tests.jvms>1C</tests.jvms>
  </properties>

  <build>
    <plugins>
      <!--
        The distribution: lib/ is the class path of the command and the agent, lib/broker/ what only the
        embedded broker's own JVM needs beside it, bin/echofield starts it. tools/lab adds lib/lab/.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <configuration>
          <filesets>
            <fileset>
              <directory>${dist}</directory>
            </fileset>
          </filesets>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <!-- For LibraryPacker; not shipped. -->
          <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm-commons</artifactId>
            <version>${asm.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>dist</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${dist.keep}</skip>
              <target>
                <macrodef name="repack">
                  <attribute name="folder"/>
                  <attribute name="jar"/>
                  <attribute name="without"/>
                  <attribute name="to"/>
                  <sequential>
                    <local name="repack.jar"/>
                    <local name="repack.name"/>
                    <pathconvert property="repack.jar">
                      <fileset dir="@{folder}" includes="@{jar}"/>
                    </pathconvert>
                    <basename property="repack.name" file="${repack.jar}"/>
                    <zip destfile="@{to}/${repack.name}" modificationtime="${project.build.outputTimestamp}">
                      <zipfileset src="${repack.jar}" excludes="@{without}"/>
                    </zip>
                  </sequential>
                </macrodef>
                <delete file="${dist}.stamp"/>
                <delete dir="${dist}"/>
                <delete dir="${project.build.directory}/all"/>
                <copy todir="${project.build.directory}/all" flatten="true" includeemptydirs="false">
                  <path refid="maven.runtime.classpath"/>
                </copy>
                <copy todir="${dist}/lib" preservelastmodified="true">
                  <fileset dir="${agent.lib}" includes="*.jar" excludes="lz4-*.jar,org.eclipse.paho.*.jar"/>
                  <fileset dir="${project.build.directory}/all" includes="echofield-*.jar,picocli-*.jar,qrcodegen-*.jar"/>
                  <fileset dir="${project.build.directory}" includes="${project.build.finalName}.jar"/>
                </copy>
                <!-- Java checks a signed jar at each start, which takes 0.15 s, and archives none of its classes. -->
                <repack folder="${agent.lib}" jar="org.eclipse.paho.mqttv5.client-*.jar"
                    without="META-INF/*.SF,META-INF/*.RSA" to="${dist}/lib"/>
                <repack folder="${agent.lib}" jar="org.eclipse.paho.client.mqttv3-*.jar"
                    without="META-INF/*.SF,META-INF/*.RSA" to="${dist}/lib"/>
                <!--
                  MapDB only hashes with lz4's jar. Its native library would be unpacked into the temporary
                  folder at each start, and stay there when the process is killed: use its Java code.
                -->
                <repack folder="${agent.lib}" jar="lz4-*.jar" without="**/*.so,**/*.dylib,**/*.dll"
                    to="${dist}/lib"/>
                <copy todir="${dist}/lib/broker" preservelastmodified="true">
                  <fileset dir="${project.build.directory}/all" includes="*.jar"
                      excludes="lz4-*.jar,rocksdbjni-*.jar,org.eclipse.paho.*.jar">
                    <not>
                      <present targetdir="${dist}/lib"/>
                    </not>
                  </fileset>
                </copy>
                <!-- The broker stores in files of Xodus, and of RocksDB loads classes only: 59 MB less. -->
                <repack folder="${project.build.directory}/all" jar="rocksdbjni-*.jar"
                    without="*.so,*.jnilib,*.dll" to="${dist}/lib/broker"/>
                <java sourcefile="${project.basedir}/src/main/build/LibraryPacker.java"
                    classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg file="${dist}/lib"/>
                </java>
                <exec executable="sh" output="${dist}/lib/BUILD" logError="true" failonerror="true">
                  <arg file="${project.basedir}/../lib/build-name.sh"/>
                  <arg value="${project.version}"/>
                  <arg file="${dist}/lib"/>
                </exec>
                <copy file="${project.basedir}/../../LICENSE" todir="${dist}"/>
                <copy todir="${dist}/bin">
                  <fileset dir="${project.basedir}/src/main/dist/bin"/>
                </copy>
                <chmod file="${dist}/bin/echofield" perm="755"/>
                <!-- tools/echofield builds again if a source was saved after this build began. -->
                <touch file="${dist}.stamp" datetime="${build.began}" pattern="${maven.build.timestamp.format}"/>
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
      </dependencies>
    </profile>
    <profile>
      <!-- Agents may be running from the distribution while the laboratory is added to it. -->
      <id>keep-dist</id>
      <activation>
        <property>
          <name>echofield.build</name>
          <value>lab</value>
        </property>
      </activation>
      <properties>
        <dist.keep>true</dist.keep>
      </properties>
    </profile>
  </profiles>
</project>
