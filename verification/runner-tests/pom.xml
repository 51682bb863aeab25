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
  <artifactId>runner-tests</artifactId>
  <name>runner-tests</name>
  <description>Tests of verdicts, reports, plain suites and saved files. They need the runner or the JUnit engine</description>
  <properties>
    <!-- The long tests of this module are many short runs, for which C2 does not pay. -->
    <jvm.options>${c1.options}</jvm.options>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>runner-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>world-tests</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>world-tests</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- Its classes are audited like those of the libraries. -->
    <dependency><groupId>dev.detsim</groupId><artifactId>raft-sample</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <!-- AllClassesTest rewrites and verifies its classes. -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- Its agent is run beside ours in other JVMs. -->
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><classifier>runtime</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId><scope>test</scope></dependency>
    <!-- HookCoverageTest runs tests of world-tests that use it. -->
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>5.18.1</version><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <!-- For SharedWorldTest. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>7.1.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>7.1.1</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The example is a build of its own; its tests run with ours, too. -->
            <id>example</id>
            <phase>generate-test-sources</phase>
            <goals><goal>add-test-source</goal></goals>
            <configuration>
              <sources>
                <source>${project.basedir}/../../example/src/main/java</source>
                <source>${project.basedir}/../../example/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The options of world-tests, whose tests HookCoverageTest runs. -->
          <argLine>@{argLine} --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-opens=java.base/jdk.internal.access=ALL-UNNAMED "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar" -Ddetsim.share=dev.detsim.tests.kernel.,dev.detsim.tests.guide.Words</argLine>
          <!-- It starts OptionPairsTest early, which takes longest. -->
          <runOrder>reversealphabetical</runOrder>
          <environmentVariables><SHOP>open</SHOP></environmentVariables>
          <!-- detsim treats classes in a jar as a library, so the tests get the directories. -->
          <classpathDependencyExcludes>dev.detsim:world-tests</classpathDependencyExcludes>
          <additionalClasspathElements>
            <element>${project.basedir}/../world-tests/target/test-classes</element>
            <element>${project.basedir}/../world-tests/target/classes</element>
          </additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>slow</id>
      <properties>
        <forkCount>1C</forkCount>
      </properties>
    </profile>
    <profile>
      <id>proof</id>
      <properties>
        <forkCount>1C</forkCount>
      </properties>
    </profile>
  </profiles>
</project>
