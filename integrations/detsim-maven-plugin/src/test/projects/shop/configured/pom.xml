<?xml version="1.0" encoding="UTF-8"?>
<!-- What the execution says, which Maven calls default-test, holds. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1.0</version></parent>
  <artifactId>configured</artifactId>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludes><exclude>**/Nightly*</exclude></excludes>
              <systemPropertyVariables><greeting>hello</greeting></systemPropertyVariables>
              <environmentVariables><TILL>7</TILL></environmentVariables>
              <argLine>@{argLine} -Duser.timezone=Asia/Tokyo</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
