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
  <artifactId>detsim-junit</artifactId>
  <name>detsim-junit</name>
  <description>The JUnit engine for simulations</description>
  <properties>
    <forkCount>${largeModule.forks}</forkCount>
    <!-- What users see. -->
    <javadoc.files>dev/detsim/junit/*.java</javadoc.files>
    <java17.sources>dev/detsim/junit/*.java,**/engine/*.java,**/entry/*.java,**/extension/*.java</java17.sources>
    <java17.phase>compile</java17.phase>
    <!-- Runs on the project's own JDK. -->
    <java8.sources>**/plain/PlainLauncher.java,**/plain/Old*.java</java8.sources>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-runner</artifactId></dependency>
    <!-- The project brings JUnit and jqwik. Any other scope would let detsim change their versions. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-commons</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-engine</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><version>${jqwik.version}</version><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-engine</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.testng</groupId><artifactId>testng</artifactId><version>6.14.3</version><scope>provided</scope><optional>true</optional></dependency>
    <!-- For the converter in dev.detsim.junit.logback, which only Logback loads. -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>runner-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration><excludes>${java17.sources},${java8.sources}</excludes></configuration>
          </execution>
          <execution>
            <id>java8</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>8</release>
              <includes>${java8.sources}</includes>
              <implicit>none</implicit>
              <!-- javac calls release 8 obsolete. -->
              <compilerArgs combine.children="append"><arg>-Xlint:-options</arg></compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Automatic-Module-Name>dev.detsim.junit</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The tests here are in packages of the product, which are not rewritten, and look into these samples from outside. -->
          <argLine>@{argLine} "-javaagent:${project.basedir}/../detsim-agent/target/detsim-agent.jar" -Ddetsim.share=dev.detsim.tests.junit.</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Surefire starts the JUnit Platform only if a project has junit-platform-commons, and then adds the rest in the same version.
           Maven picks the version that is nearest to the project, so five empty POMs put ours at depth 7, behind the project's own.
           Gradle picks the highest version instead. It ignores this profile, and fails by itself if JUnit is missing. -->
      <id>junit-fallback</id>
      <activation><property><name>maven.version</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit-fallback-1</artifactId><version>${project.version}</version><type>pom</type><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The other half of the root's profile. -->
      <id>install</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
    </profile>
  </profiles>
</project>
