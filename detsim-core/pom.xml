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
  <artifactId>detsim-core</artifactId>
  <name>detsim-core</name>
  <description>The simulator: nodes, scheduler, virtual time, seeded randomness, fault injection and traces</description>
  <properties>
    <!-- What users see. -->
    <javadoc.files>dev/detsim/*.java</javadoc.files>
    <java17.sources>dev/detsim/*.java,dev/detsim/core/access/*.java,dev/detsim/core/secret/*.java</java17.sources>
    <java17.phase>compile</java17.phase>
  </properties>
  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-api</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-hooks</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-agent</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Automatic-Module-Name>dev.detsim.core</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
        <!-- So early that "mvn test" can minimize detsim-net, which needs its dependencies as jars. -->
        <executions><execution><id>default-jar</id><phase>process-classes</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- Compiled against the hooks inside java.base and against JDK internals, which the release flag would hide. -->
              <release combine.self="override"/>
              <source>25</source>
              <target>25</target>
              <compilerArgs combine.children="append">
                <arg>--patch-module=java.base=${project.basedir}/../detsim-hooks/target/classes</arg>
                <!-- Less to link before the first world than call sites that are linked dynamically. -->
                <arg>-XDstringConcat=inline</arg>
                <arg>--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/jdk.internal.access=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/sun.net=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <release combine.self="override"/>
              <source>25</source>
              <target>25</target>
              <compilerArgs combine.children="append">
                <arg>--patch-module=java.base=${project.basedir}/../detsim-hooks/target/classes</arg>
                <arg>-XDstringConcat=inline</arg>
                <arg>--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/jdk.internal.access=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/sun.net=ALL-UNNAMED</arg>
                <arg>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
              <!-- As for the compiler, above. -->
              <release combine.self="override"/>
              <!-- As on the class path: the automatic module that the manifest names would read no package of the JDK's own. -->
              <legacyMode>true</legacyMode>
              <additionalOptions>
                <additionalOption>--source-path=${project.basedir}/src/main/java</additionalOption>
                <additionalOption>--patch-module=java.base=${project.basedir}/../detsim-hooks/target/classes</additionalOption>
                <additionalOption>--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED</additionalOption>
                <additionalOption>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</additionalOption>
                <additionalOption>--add-exports=java.base/jdk.internal.access=ALL-UNNAMED</additionalOption>
                <additionalOption>--add-exports=java.base/sun.net=ALL-UNNAMED</additionalOption>
                <additionalOption>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</additionalOption>
              </additionalOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
