<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>cases</groupId><artifactId>selections</artifactId><version>1</version></parent>
  <artifactId>categories</artifactId>
  <properties>
    <groups>shop.CartTest$Fast AND NOT Db, Smoke.class</groups>
    <excludedGroups>Broken</excludedGroups>
  </properties>
  <dependencies>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version><scope>test</scope></dependency>
  </dependencies>
</project>
