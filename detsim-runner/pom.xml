<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>detsim-runner</artifactId>
  <name>detsim-runner</name>
  <description>Runs a simulation under many seeds, shrinks failures and reports them</description>
  <properties>
    <!-- The public API. -->
    <javadoc.files>dev/detsim/runner/*.java</javadoc.files>
    <java17.sources>dev/detsim/runner/common/exchange/*.java,dev/detsim/runner/common/plugin/*.java,dev/detsim/runner/jvm/launch/*.java,dev/detsim/runner/output/table/*.java</java17.sources>
    <java17.phase>compile</java17.phase>
    <bundle.phase>process-classes</bundle.phase>
    <bundle.artifacts>com.google.code.gson:gson</bundle.artifacts>
    <bundle.from>com.google.gson</bundle.from>
    <bundle.to>dev.detsim.runner.gson</bundle.to>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-fs</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-natives</artifactId><scope>runtime</scope></dependency>
    <!-- The exception types for failed and aborted tests that test frameworks and IDEs agree on. It has no dependencies. -->
    <dependency><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId></dependency>
    <!-- The jar bundles it under another package name. -->
    <dependency>
      <groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version><optional>true</optional>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Automatic-Module-Name>dev.detsim.runner</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
        <executions>
          <!-- So early that "mvn test" in other modules has the jar with Gson. -->
          <execution><id>default-jar</id><phase>process-classes</phase></execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${project.basedir}/../detsim-agent/target/detsim-agent.jar"</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The other half of the root's profile. -->
      <id>install</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- Javadoc treats this as a named module, which reads no JDK module but java.base. -->
              <additionalOptions>
                <additionalOption>--add-modules=jdk.management,java.compiler</additionalOption>
                <additionalOption>--add-reads=dev.detsim.runner=java.management,jdk.management,java.compiler</additionalOption>
              </additionalOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
