<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>cases</groupId><artifactId>old-frameworks</artifactId><version>1.0</version></parent>
  <artifactId>old-testng</artifactId>
  <dependencies>
    <dependency><groupId>org.testng</groupId><artifactId>testng</artifactId><version>6.9.10</version><scope>test</scope></dependency>
  </dependencies>
</project>
