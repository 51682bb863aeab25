<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>versions</artifactId><version>1.0</version></parent>
  <artifactId>inner</artifactId>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>@JUNIT@</version></dependency>
  </dependencies>
</project>
