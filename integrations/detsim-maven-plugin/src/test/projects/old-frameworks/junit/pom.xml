<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>cases</groupId><artifactId>old-frameworks</artifactId><version>1.0</version></parent>
  <artifactId>old-junit</artifactId>
  <dependencies>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.11</version><scope>test</scope></dependency>
  </dependencies>
</project>
