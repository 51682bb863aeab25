<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <!-- By this name Gradle looks for the plugin with the id dev.detsim. -->
  <artifactId>dev.detsim.gradle.plugin</artifactId>
  <packaging>pom</packaging>
  <name>dev.detsim.gradle.plugin</name>
  <description>Gradle plugin marker for dev.detsim</description>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-gradle-plugin</artifactId><version>${project.version}</version></dependency>
  </dependencies>
</project>
