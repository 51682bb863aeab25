<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>detsim-servers</artifactId>
  <name>detsim-servers</name>
  <description>Runs Redis, MySQL and other native servers as nodes of a simulation</description>
  <properties>
    <groups>${slowModule.groups}</groups>
    <maven.test.skip>${slowModule.skip}</maven.test.skip>
    <license.directory>${project.basedir}/../..</license.directory>
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <javadoc.files>dev/detsim/servers/*.java</javadoc.files>
    <cc>cc</cc>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers-common</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-testcontainers</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>runner-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>junit-jupiter</artifactId><version>${testcontainers1.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>mysql</artifactId><version>${testcontainers1.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>mariadb</artifactId><version>${testcontainers1.version}</version><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>8.0.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.redisson</groupId><artifactId>redisson</artifactId><version>4.8.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>3.5.6</version><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>9.4.0</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-c</id>
            <phase>compile</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <workingDirectory>${project.basedir}/src/main/c</workingDirectory>
              <commandlineArgs>build.sh "${cc}" "${project.build.outputDirectory}/dev/detsim/servers/process" "${project.build.directory}/c"</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar"</argLine>
          <!-- ExampleOnJava17Test runs these if their servers are installed. -->
          <excludes><exclude>**/ReplicaTest.java</exclude><exclude>**/RedisClusterTest.java</exclude><exclude>**/EtcdTest.java</exclude><exclude>**/*$*</exclude></excludes>
          <systemPropertyVariables><cc>${cc}</cc></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
