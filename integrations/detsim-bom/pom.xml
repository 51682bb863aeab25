<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: whoever imports this gets the versions of detsim, and of nothing else. -->
  <groupId>dev.detsim</groupId>
  <artifactId>detsim-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>detsim-bom</name>
  <description>Bill of materials with one version for all detsim modules</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-hooks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-fs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-natives</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-runner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-postgres</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-kafka</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-testcontainers</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>
