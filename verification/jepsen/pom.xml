<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jepsen</artifactId>
  <name>jepsen</name>
  <description>Reproduces findings of Jepsen tests, and checks the releases that fix them</description>
  <properties>
    <groups>${slowModule.groups}</groups>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-kafka</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <!-- The releases with the fixes. -->
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>3.12.13</version><scope>test</scope></dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>5.2.14.Final</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>1.0.11.Final</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- This module has no directory of main classes. -->
            <arg>-Xlint:-path</arg>
            <!-- Hazelcast has annotations whose classes it does not ship. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar"</argLine>
          <!-- The servers log a lot. The results are in target/surefire-reports. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
        <executions>
          <execution>
            <!-- The same tests on the releases that have the bugs. -->
            <id>reported</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <reportNameSuffix>reported</reportNameSuffix>
              <systemPropertyVariables><jepsen.reported>true</jepsen.reported></systemPropertyVariables>
              <classpathDependencyExcludes>
                <exclude>com.hazelcast:hazelcast</exclude>
                <exclude>org.jgroups:jgroups-raft</exclude>
                <exclude>org.apache.kafka:kafka-clients</exclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>3.8.3</version></dependency>
                <dependency>
                  <groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>1.0.10.Final</version>
                  <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
                </dependency>
                <dependency>
                  <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.8.0</version>
                  <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
                </dependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
