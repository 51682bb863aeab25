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
  <artifactId>example-lint</artifactId>
  <name>example-lint</name>
  <description>Compiles the example projects with the linters, which their own builds leave out because users copy them</description>
  <dependencies>
    <!-- example-spring and example-orders, for their dependencies. -->
    <dependency><groupId>com.example</groupId><artifactId>payments</artifactId><version>1.0</version><scope>test</scope></dependency>
    <dependency><groupId>com.example</groupId><artifactId>orders</artifactId><version>1.0</version><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-postgres</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-kafka</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><version>3.5.16</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-testcontainers</artifactId><version>3.5.16</version><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>postgresql</artifactId><version>${testcontainers1.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>kafka</artifactId><version>${testcontainers1.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.wiremock</groupId><artifactId>wiremock-standalone</artifactId><version>3.13.2</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/../../example-suite/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../example-suite/src/test/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../verification/example-spring/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../verification/example-spring/src/test/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../verification/example-orders/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../verification/example-orders/src/test/java</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.children="append">
                <!-- This module has no directory of main classes. -->
                <arg>-Xlint:-path</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
