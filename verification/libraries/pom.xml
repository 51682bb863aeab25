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
  <artifactId>libraries</artifactId>
  <name>libraries</name>
  <description>Tests that popular libraries work with separate static state in each simulated process</description>

  <properties>
    <!-- With C2: some tests compute for minutes without it. -->
    <jvm.options>-XX:+UseSerialGC</jvm.options>
    <groups>${slowModule.groups}</groups>
    <!-- Otherwise its compiler would stay behind as a process of its own. -->
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
    <!-- Used here only. -->
    <awaitility.version>4.2.2</awaitility.version>
    <blockhound.version>1.0.15.RELEASE</blockhound.version>
    <caffeine.version>3.3.1</caffeine.version>
    <commons-lang.version>3.22.0</commons-lang.version>
    <derby.version>10.17.1.0</derby.version>
    <easymock.version>5.5.0</easymock.version>
    <guava.version>33.8.0-jre</guava.version>
    <jackson.version>2.23.0</jackson.version>
    <kafka.version>4.4.0</kafka.version>
    <kotlin.version>2.4.21</kotlin.version>
    <kotlin.coroutines.version>1.11.0</kotlin.coroutines.version>
    <mockito.version>5.24.0</mockito.version>
    <netty.version>4.2.18.Final</netty.version>
    <opentelemetry.version>2.34.0</opentelemetry.version>
    <scala.version>3.3.7</scala.version>
    <snakeyaml.version>2.7</snakeyaml.version>
  </properties>

  <dependencies>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version></dependency>
    <dependency><groupId>org.jetbrains.kotlinx</groupId><artifactId>kotlinx-coroutines-core-jvm</artifactId><version>${kotlin.coroutines.version}</version></dependency>
    <dependency><groupId>org.scala-lang</groupId><artifactId>scala3-library_3</artifactId><version>${scala.version}</version></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang.version}</version></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>world-tests</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>${mockito.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><classifier>runtime</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.derby</groupId><artifactId>derby</artifactId><version>${derby.version}</version><scope>test</scope></dependency>
    <!-- A suite that knows nothing of simulations, and what runs it. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.easymock</groupId><artifactId>easymock</artifactId><version>${easymock.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Derby's jar names others that nobody needs. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <configuration>
          <jvmTarget>25</jvmTarget>
          <sourceDirs>
            <sourceDir>${project.basedir}/src/main/kotlin</sourceDir>
          </sourceDirs>
        </configuration>
        <executions>
          <execution>
            <!-- Before javac: the list of all programs is Java. -->
            <id>compile-kotlin</id>
            <phase>process-resources</phase>
            <goals><goal>compile</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>net.alchim31.maven</groupId>
        <artifactId>scala-maven-plugin</artifactId>
        <version>4.10.0</version>
        <configuration>
          <scalaVersion>${scala.version}</scalaVersion>
          <recompileMode>all</recompileMode>
        </configuration>
        <executions>
          <execution>
            <id>compile-scala</id>
            <phase>process-resources</phase>
            <goals><goal>compile</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Where Mockito's jar is, which is an agent, too. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution><goals><goal>properties</goal></goals></execution>
          <execution>
            <!-- For RealAgentsTest. They must not be on the class path. -->
            <id>agents</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.projectreactor.tools</groupId><artifactId>blockhound</artifactId><version>${blockhound.version}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>${opentelemetry.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/agents</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Loggers are a process's own here, and of what Netty and Scala do to memory the JVM says nothing. -->
          <argLine>@{argLine} "-javaagent:@{org.mockito:mockito-core:jar}" "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar" -Ddetsim.share=-org.slf4j.,-ch.qos.logback. --sun-misc-unsafe-memory-access=allow</argLine>
          <!-- Mockito rewrites the JDK's collections when a test mocks them, which makes SharedPollingTest several times slower. So that test runs earlier. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
