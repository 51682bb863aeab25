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
  <artifactId>engines</artifactId>
  <name>engines</name>
  <description>Runs the same tests with and without simulation, for each engine of the JUnit Platform</description>
  <properties>
    <groups>${slowModule.groups}</groups>
    <maven.deploy.skip>true</maven.deploy.skip>
    <jvm.options>${c1.options}</jvm.options>
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
    <samples.phase>process-test-classes</samples.phase>
    <cucumber.version>7.34.8</cucumber.version>
    <groovy.version>4.0.32</groovy.version>
    <kotest.version>6.1.11</kotest.version>
    <kotlin.version>2.4.21</kotlin.version>
    <scala.version>2.13.18</scala.version>
    <scalatest.version>3.2.19</scalatest.version>
    <spock.version>2.4-groovy-4.0</spock.version>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-suite</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testng</groupId><artifactId>testng</artifactId><version>7.10.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.support</groupId><artifactId>testng-engine</artifactId><version>1.1.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.cucumber</groupId><artifactId>cucumber-java</artifactId><version>${cucumber.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.cucumber</groupId><artifactId>cucumber-junit-platform-engine</artifactId><version>${cucumber.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.groovy</groupId><artifactId>groovy</artifactId><version>${groovy.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.spockframework</groupId><artifactId>spock-core</artifactId><version>${spock.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.kotest</groupId><artifactId>kotest-runner-junit5-jvm</artifactId><version>${kotest.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.scala-lang</groupId><artifactId>scala-compiler</artifactId><version>${scala.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>${scala.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.scalatest</groupId><artifactId>scalatest-funsuite_2.13</artifactId><version>${scalatest.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.scalatestplus</groupId><artifactId>junit-5-12_2.13</artifactId><version>${scalatest.version}.0</version><scope>test</scope></dependency>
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
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- The samples in other languages use the Java class Samples. Their compilers have to read its class file, so they run in the build's JDK. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <classpathScope>test</classpathScope>
        </configuration>
        <executions>
          <execution>
            <id>compile-groovy</id>
            <phase>${samples.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <commandlineArgs>-XX:TieredStopAtLevel=1 -classpath %classpath org.codehaus.groovy.tools.FileSystemCompiler
                -d target/test-classes src/test/groovy/dev/detsim/tests/engines/Spock.groovy</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>compile-scala</id>
            <phase>${samples.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <commandlineArgs>-XX:TieredStopAtLevel=1 -classpath %classpath scala.tools.nsc.Main -usejavacp
                -d target/test-classes src/test/scala/dev/detsim/tests/engines/ScalaTest.scala</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <executions>
          <execution>
            <id>compile-kotlin</id>
            <phase>${samples.phase}</phase>
            <goals><goal>test-compile</goal></goals>
            <configuration>
              <jvmTarget>17</jvmTarget>
              <sourceDirs><sourceDir>${project.basedir}/src/test/kotlin</sourceDir></sourceDirs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar"</argLine>
          <!-- The other engines run only inside the tests. -->
          <includeJUnit5Engines>junit-jupiter</includeJUnit5Engines>
          <systemPropertyVariables>
            <project.version>${project.version}</project.version>
            <cucumber.version>${cucumber.version}</cucumber.version>
            <groovy.version>${groovy.version}</groovy.version>
            <kotest.version>${kotest.version}</kotest.version>
            <scalatest.version>${scalatest.version}</scalatest.version>
            <spock.version>${spock.version}</spock.version>
          </systemPropertyVariables>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- The linters read only Java, so the samples in other languages are not compiled. -->
      <id>lint</id>
      <properties>
        <samples.phase>none</samples.phase>
      </properties>
    </profile>
  </profiles>
</project>
