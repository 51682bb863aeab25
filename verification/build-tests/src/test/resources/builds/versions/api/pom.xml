<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>versions</artifactId><version>1.0</version></parent>
  <artifactId>api</artifactId>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><version>@DETSIM@</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>@JUNIT@</version><scope>test</scope></dependency>
  </dependencies>
</project>
