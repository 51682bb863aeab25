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
  <artifactId>detsim-hooks</artifactId>
  <name>detsim-hooks</name>
  <description>Methods that rewritten code calls instead of the JDK; they are defined inside java.base</description>

  <properties>
    <!-- Patterns for class names. Naming the packages would tell NullAway that the JDK's own classes never accept null. -->
    <lint.packages>dev.detsim,java.lang.Detsim[^.]*,sun.nio.[a-z]*.Detsim[^.]*</lint.packages>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- The compiler plugin notes the path of the sources in it. -->
          <excludes><exclude>META-INF/jpms.args</exclude></excludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <release combine.self="override"/>
              <source>25</source>
              <target>25</target>
              <!-- A debugger steps over methods without line numbers, so "step into" reaches the program's method, not a hook. -->
              <debuglevel>source</debuglevel>
              <compilerArgs combine.children="append">
                <!-- All are public in an exported package, for the agent; and they may call what is restricted. -->
                <arg>-Xlint:-exports,-restricted,-missing-explicit-ctor</arg>
                <!-- As java.base itself: the JDK's way to link texts needs classes that may just be in the making. -->
                <arg>-XDstringConcat=inline</arg>
                <arg>--patch-module</arg>
                <arg>java.base=${project.basedir}/src/main/java</arg>
                <!-- This first compilation creates the class data archive that the root pom names. -->
                <arg>-J-XX:+AutoCreateSharedArchive</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <!-- The kernel is compiled against a stub that names the private members of VirtualThread that it uses. -->
            <id>kernel</id>
            <phase>compile</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release combine.self="override"/>
              <source>25</source>
              <target>25</target>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/kernel/java</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.children="append">
                <arg>-XDstringConcat=inline</arg>
                <arg>--patch-module</arg>
                <arg>java.base=${project.basedir}/src/kernel/java${path.separator}${project.basedir}/src/stubs/java${path.separator}${project.build.outputDirectory}</arg>
                <!-- No class file of the stub: it would hide the real class from the next compilation. -->
                <arg>-implicit:none</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
