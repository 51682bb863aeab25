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
  <artifactId>world-tests</artifactId>
  <name>world-tests</name>
  <description>Tests of the simulated JDK, the scheduler, the network, the disks and faults. They need neither the runner nor the JUnit engine</description>
  <properties>
    <forkCount>${largeModule.forks}</forkCount>
    <log4j.version>2.26.1</log4j.version>
    <!-- The long tests of this module are many short runs, for which C2 does not pay. -->
    <jvm.options>${c1.options}</jvm.options>
  </properties>
  <dependencies>
    <!-- For the audit of static state in src/main, which runner-tests and libraries use. -->
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-fs</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>5.18.1</version><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- What can be behind SLF4J, for JVMs that have one of them on their class path. -->
            <id>loggers</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></artifactItem>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/loggers</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- runner-tests uses the programs of these tests. -->
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Some tests need initialisers that the JVM itself runs, or one object for all worlds. -->
          <!-- Some doors to the JDK are only there for programs that open them. java.util stays closed, which a test looks at. -->
          <argLine>@{argLine} --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-opens=java.base/jdk.internal.access=ALL-UNNAMED "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar" -Ddetsim.share=dev.detsim.tests.kernel.</argLine>
          <environmentVariables><SHOP>open</SHOP></environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Several slow tests spend a minute in the same code, and C2 saves a quarter of their CPU time. -->
      <id>slow</id>
      <properties>
        <jvm.options>-XX:+UseSerialGC</jvm.options>
      </properties>
    </profile>
  </profiles>
</project>
