<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>detsim-junit-fallback-2</artifactId>
  <packaging>pom</packaging>
  <name>detsim-junit-fallback-2</name>
  <description>Link 2 of 5 from detsim-junit to its default JUnit version; see the POM of detsim-junit</description>
  <properties>
    <lint.phase>none</lint.phase>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit-fallback-3</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>
</project>
