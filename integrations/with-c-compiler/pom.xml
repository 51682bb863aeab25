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
  <artifactId>with-c-compiler</artifactId>
  <packaging>pom</packaging>
  <name>with-c-compiler</name>
  <description>Adds detsim-postgres and detsim-servers to the build if there is a C compiler. Such a profile in the root would switch off its default profile.</description>
  <properties>
    <license.directory>${project.basedir}/../..</license.directory>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>report-missing-compiler</id>
            <phase>validate</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source>
                if (project.getModules().isEmpty()) {
                  log.warn("detsim-postgres and detsim-servers are left out: they need Linux and a C compiler. Install one as /usr/bin/cc, or pass -Dcc=PATH");
                }
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>usual-compiler</id>
      <activation>
        <os><name>linux</name></os>
        <property><name>!cc</name></property>
        <file><exists>/usr/bin/cc</exists></file>
      </activation>
      <modules>
        <module>../detsim-postgres</module>
        <module>../detsim-servers</module>
      </modules>
      <!-- A module that depends on this one is built after them. -->
      <dependencies>
        <dependency><groupId>dev.detsim</groupId><artifactId>detsim-postgres</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
        <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>named-compiler</id>
      <activation>
        <os><name>linux</name></os>
        <file><exists>${cc}</exists></file>
      </activation>
      <modules>
        <module>../detsim-postgres</module>
        <module>../detsim-servers</module>
      </modules>
      <!-- A module that depends on this one is built after them. -->
      <dependencies>
        <dependency><groupId>dev.detsim</groupId><artifactId>detsim-postgres</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
        <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
