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
  <artifactId>detsim-gradle-plugin</artifactId>
  <name>detsim-gradle-plugin</name>
  <description>Runs the tests of a Gradle project in a simulation</description>
  <properties>
    <groups>${slowModule.groups}</groups>
    <!-- The JDK that Gradle itself runs on. -->
    <maven.compiler.release>17</maven.compiler.release>
    <!-- The oldest that the plugin runs in. -->
    <gradle.version>8.0.1</gradle.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.gradleplugins</groupId>
      <artifactId>gradle-api</artifactId>
      <version>${gradle.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- In signatures of Gradle's that javac reads. -->
    <dependency><groupId>org.codehaus.groovy</groupId><artifactId>groovy</artifactId><version>3.0.13</version><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <!-- The versions of detsim and JUnit. -->
        <filtering>true</filtering>
      </resource>
      <resource>
        <directory>${project.basedir}/../..</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The plugin cannot depend on detsim-runner: Gradle reads every class of a plugin's jars, and older versions reject those for JDK 25. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-sources</id>
            <goals><goal>add-source</goal></goals>
            <configuration>
              <sources>
                <source>../../detsim-agent/src/entry/java/dev/detsim/agent/option</source>
                <source>../../detsim-core/src/main/java/dev/detsim/core/secret</source>
                <source>../../detsim-runner/src/main/java/dev/detsim/runner/common/plugin</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
