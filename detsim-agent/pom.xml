<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>detsim-agent</artifactId>
  <name>detsim-agent</name>
  <description>Java agent that rewrites JDK and application classes so that they can be simulated</description>
  <properties>
    <bundle.phase>process-classes</bundle.phase>
    <bundle.artifacts>org.ow2.asm:*</bundle.artifacts>
    <bundle.from>org.objectweb.asm</bundle.from>
    <bundle.to>dev.detsim.agent.asm</bundle.to>
  </properties>

  <dependencies>
    <!-- For the order of the build: its classes are copied into the jar. -->
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-hooks</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <!-- Copied into the jar under other names: not for the class paths of users. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-tree</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-analysis</artifactId><version>${asm.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-util</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- Without the version: other modules name the jar in their argLine. -->
    <finalName>detsim-agent</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- What an older JVM loads, to be told in a sentence that it is too old. -->
            <id>entry</id>
            <phase>process-resources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>17</release>
              <compilerArgs combine.children="append">
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/entry/java</compileSourceRoot>
                <compileSourceRoot>${project.build.directory}/generated-sources/entry</compileSourceRoot>
              </compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <release combine.self="override"/>
              <source>25</source>
              <target>25</target>
              <compilerArgs combine.children="append">
                <arg>--patch-module</arg>
                <arg>java.base=${project.basedir}/../detsim-hooks/target/classes</arg>
                <!-- Less to link at the start than call sites that are linked dynamically. -->
                <arg>-XDstringConcat=inline</arg>
                <arg>--add-exports</arg>
                <arg>java.base/jdk.internal.misc=ALL-UNNAMED</arg>
                <arg>--add-exports</arg>
                <arg>java.base/jdk.internal.access=ALL-UNNAMED</arg>
                <arg>--add-exports</arg>
                <arg>java.instrument/sun.instrument=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <!-- The JDKs that detsim runs on: see jdk.range. -->
            <id>range</id>
            <phase>generate-sources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/generated-sources/entry</outputDirectory>
              <resources>
                <resource><directory>${project.basedir}/src/entry/templates</directory><filtering>true</filtering></resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>hooks</id>
            <phase>process-resources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/hooks</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../detsim-hooks/target/classes</directory>
                  <includes><include>**/Detsim*.class</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- So early that "mvn test" in other modules has the jar. -->
            <id>default-jar</id>
            <phase>process-classes</phase>
            <configuration>
              <excludes><exclude>META-INF/jpms.args</exclude></excludes>
              <archive>
                <manifestEntries>
                  <Automatic-Module-Name>dev.detsim.agent</Automatic-Module-Name>
                  <Premain-Class>dev.detsim.agent.DetsimAgent</Premain-Class>
                  <Agent-Class>dev.detsim.agent.DetsimAgent</Agent-Class>
                  <Launcher-Agent-Class>dev.detsim.agent.start.SecondAgent</Launcher-Agent-Class>
                  <Can-Redefine-Classes>true</Can-Redefine-Classes>
                  <Can-Retransform-Classes>true</Can-Retransform-Classes>
                  <Can-Set-Native-Method-Prefix>true</Can-Set-Native-Method-Prefix>
                  <Implementation-Version>${project.version}</Implementation-Version>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
