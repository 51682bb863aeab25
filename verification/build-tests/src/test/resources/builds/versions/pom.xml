<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>versions</artifactId>
  <version>1.0</version>
  <packaging>pom</packaging>
  <modules>
    <module>none</module>
    <module>junit4</module>
    <module>api</module>
    <module>inner</module>
    <module>outer</module>
    <module>deep</module>
    <module>suite</module>
  </modules>
  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>@JDK@</maven.compiler.release>
    <surefire.version>3.5.6</surefire.version>
  </properties>
  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>${surefire.version}</version></plugin>
    </plugins>
  </build>
</project>
