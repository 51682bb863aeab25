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
  <artifactId>benchmarks</artifactId>
  <name>benchmarks</name>
  <description>Benchmarks that compare simulated code with a baseline</description>

  <properties>
    <groups>${slowModule.groups}</groups>
    <agent.jar>${project.basedir}/../../detsim-agent/target/detsim-agent.jar</agent.jar>
    <!-- What is to be measured: a regular expression, as JMH takes it. -->
    <benchmarks.include>dev.detsim.benchmarks</benchmarks.include>
    <!-- Which prices: a regular expression that finds some of Throughput and FirstRun. -->
    <prices.include>.</prices.include>
  </properties>

  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-fs</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>libraries</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-engine</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The baseline uses jdk.internal.vm.Continuation, which the release flag would hide. -->
          <release combine.self="override"/>
          <source>25</source>
          <target>25</target>
          <compilerArgs combine.children="append">
            <arg>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</arg>
            <!-- The processor of JMH does not claim the annotations of JUnit. -->
            <arg>-Xlint:-processing</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <!-- There are no benchmarks among the tests, and a processor that claims nothing is a warning. -->
            <id>default-testCompile</id>
            <configuration><proc>none</proc></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${agent.jar}" --add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>benchmarks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>measure</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>dev.detsim.benchmarks.Benchmarks</argument>
                    <argument>${agent.jar}</argument>
                    <argument>${benchmarks.include}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>prices</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>compare</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>dev.detsim.benchmarks.price.Prices</argument>
                    <argument>${agent.jar}</argument>
                    <argument>${prices.include}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
