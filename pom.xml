<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.detsim</groupId>
  <artifactId>detsim-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>detsim</name>
  <description>Deterministic simulation testing for the JVM</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>detsim-hooks</module>
    <module>detsim-agent</module>
    <module>detsim-api</module>
    <module>detsim-core</module>
    <module>detsim-net</module>
    <module>detsim-fs</module>
    <module>detsim-natives</module>
    <module>detsim-check</module>
    <module>detsim-runner</module>
    <module>detsim-junit</module>
    <module>integrations/junit-fallback/1</module>
    <module>integrations/junit-fallback/2</module>
    <module>integrations/junit-fallback/3</module>
    <module>integrations/junit-fallback/4</module>
    <module>integrations/junit-fallback/5</module>
    <module>verification/test-kit</module>
    <module>verification/runner-kit</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <java17.sources>none</java17.sources>
    <java17.phase>none</java17.phase>
    <!-- A module that bundles libraries sets this, lists the plugins jar, build-helper and shade in that order, and sets bundle.artifacts,
         their package bundle.from, and its new name bundle.to. -->
    <bundle.phase>none</bundle.phase>
    <!-- Only the profile "lint" runs the linters and checks the format. -->
    <lint>-XDlint=off</lint>
    <lint.phase>none</lint.phase>
    <!-- Each further JVM has to load and compile the simulator again, so only the modules with many long tests use one for each core. -->
    <forkCount>1</forkCount>
    <largeModule.forks>1</largeModule.forks>
    <!-- A passing build is quiet. The output of the tests is in target/surefire-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <test.quiet>true</test.quiet>
    <javac.archive>${maven.multiModuleProjectDirectory}/detsim-hooks/target/javac.jsa</javac.archive>
    <!-- Where LICENSE is. Modules in integrations/ are one level deeper. -->
    <license.directory>${project.basedir}/..</license.directory>
    <!-- The supported JDK versions, read by the agent and the plugins. The build uses the first. See docs/contributing/porting.md. -->
    <jdk.range>[25,28)</jdk.range>
    <!-- Without C2, the code cache has only 48 MB by default. Large tests fill it, and the JVM then compiles their code again and again. -->
    <c1.options>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m</c1.options>
    <!-- C2 and a collector with threads of its own pay only where a JVM lives long: in the profiles raft and proof. -->
    <jvm.options>${c1.options}</jvm.options>
    <!-- For every JVM that runs tests. Modules whose tests run with the agent put it after this. Huge pages, which only Linux has, make
         worlds an eighth faster. The size of the metaspace saves full collections while classes load. -->
    <argLine>-Xmx2g -XX:MetaspaceSize=256m ${jvm.options} -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</argLine>
    <!-- The profiles "slow" and "proof" run the tests with those tags. -->
    <excludedGroups>slow,proof</excludedGroups>
    <!-- A slow module sets "groups" to this, so that the profile "slow" also runs its tests without a tag. -->
    <slowModule.groups/>
    <!-- A slow module that "mvn verify" compiles sets "maven.test.skip" to this. -->
    <slowModule.skip>true</slowModule.skip>
    <jacoco.version>0.8.16</jacoco.version>
    <asm.version>9.11.1</asm.version>
    <gson.version>2.15.0</gson.version>
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <h2.version>2.5.252</h2.version>
    <junit.version>6.1.3</junit.version>
    <opentest4j.version>1.3.0</opentest4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <!-- 1.9.3 exactly: do not update. Test scope only. -->
    <jqwik.version>1.9.3</jqwik.version>
    <!-- detsim-postgres is tested with the first, and detsim-kafka with the second. -->
    <testcontainers1.version>1.21.4</testcontainers1.version>
    <testcontainers2.version>2.0.5</testcontainers2.version>
    <!-- The PostgreSQL binaries that the build plugins add, for machines without a server. -->
    <zonky.version>17.12.0</zonky.version>
    <assertj.version>3.27.7</assertj.version>
    <json-schema.version>3.0.9</json-schema.version>
    <archunit.version>1.5.1</archunit.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- NullAway checks these packages and their subpackages, with or without @NullMarked. -->
    <lint.packages>dev.detsim,com.example,com.intellij</lint.packages>
    <!-- Off is what this house does on purpose: objects of a world are compared by identity, operators bind as the language says, and
         texts are split without another library. An unused import is a dependency that the architecture tests cannot see in bytecode. -->
    <lint.checks>-Xep:ReferenceEquality:OFF -Xep:OperatorPrecedence:OFF -Xep:StringSplitter:OFF -Xep:RemoveUnusedImports:ERROR -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=${lint.packages} -XepOpt:NullAway:HandleTestAssertionLibraries=true</lint.checks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-hooks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-net</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-fs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-natives</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-check</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-runner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-servers-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>detsim-testcontainers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>runner-kit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>world-tests</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>raft-sample</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.detsim</groupId><artifactId>libraries</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-tree</artifactId><version>${asm.version}</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-util</artifactId><version>${asm.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId><version>${opentest4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>${jacoco.version}</version><classifier>runtime</classifier></dependency>
      <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId><version>${jacoco.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <!-- In every profile, so that a change of profile changes no jar and compiles nothing. -->
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${license.directory}</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <!-- In Maven's own JVM, the linter may not see the compiler's classes. -->
            <fork>true</fork>
            <executable>${java.home}/bin/javac</executable>
            <compilerArgs>
              <!-- classfile: warns of annotations that third-party jars were compiled with. -->
              <arg>-Xlint:all,-classfile</arg>
              <arg>-Werror</arg>
              <!-- Error Prone and NullAway: see the profile of this name. -->
              <arg>${lint}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <!-- Class data sharing saves each compilation about a second. detsim-hooks creates the archive, which may be missing. -->
              <arg>-J-XX:SharedArchiveFile=${javac.archive}</arg>
              <arg>-J-Xlog:disable</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-XX:MetaspaceSize=256m</arg>
              <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
              <arg>-J-XX:+UseTransparentHugePages</arg>
              <!-- What Error Prone uses of the compiler, which is a process of its own. -->
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            </compilerArgs>
            <!-- A JVM that compiles one module is over before C2 would pay. -->
            <compilerArgument>-J-XX:TieredStopAtLevel=1</compilerArgument>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <excludes>${java17.sources}</excludes>
                <implicit>none</implicit>
              </configuration>
            </execution>
            <execution>
              <!-- The sources that a project on Java 17 compiles against or loads. A module opts in by setting both properties. -->
              <id>java17</id>
              <phase>${java17.phase}</phase>
              <goals><goal>compile</goal></goals>
              <configuration>
                <release>17</release>
                <includes>${java17.sources}</includes>
                <implicit>none</implicit>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <skipIfEmpty>true</skipIfEmpty>
            <archive>
              <!-- The fingerprint of a failure names the version. -->
              <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions><execution><id>shade</id><phase>process-classes</phase><goals><goal>shade</goal></goals></execution></executions>
          <configuration>
            <skip>${bundled}</skip>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <artifactSet><includes><include>${bundle.artifacts}</include></includes></artifactSet>
            <relocations><relocation><pattern>${bundle.from}</pattern><shadedPattern>${bundle.to}</shadedPattern></relocation></relocations>
            <filters>
              <filter>
                <artifact>${bundle.artifacts}</artifact>
                <excludes><exclude>**/*-info.class</exclude><exclude>**/*.txt</exclude><exclude>META-INF/**</exclude></excludes>
              </filter>
            </filters>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <!-- Version 3.9 prints two warnings in every module, because it deprecates bsh-property. -->
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <!-- Tests and the builds that they start behave alike on every machine, and leave no daemon behind. -->
            <environmentVariables><CI>true</CI></environmentVariables>
            <!-- It prints two lines for each class. Failures and totals are printed without it. -->
            <statelessTestsetInfoReporter><disable>${test.quiet}</disable></statelessTestsetInfoReporter>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Error Prone and NullAway for modules that have sources which are not in build/older-than-lint.txt. They leave those out. -->
            <id>lint</id>
            <phase>${lint.phase}</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source><![CDATA[
                root = session.getRequest().getMultiModuleProjectDirectory();
                older = new java.util.TreeSet();
                pathOf(file) {
                  return root.getCanonicalFile().toURI().relativize(file.getCanonicalFile().toURI()).getPath();
                }
                isNew(file) {
                  if (file.isDirectory() && !file.getPath().matches(".*src.(main|test).resources")) {
                    for (each : file.listFiles()) if (isNew(each)) return true;
                  }
                  return file.getName().endsWith(".java") && !older.contains(pathOf(file));
                }
                errorprone = "-XDlint=off";
                list = new File(root, "build/older-than-lint.txt");
                sources = new File(project.getBasedir(), "src");
                if (list.exists()) {
                  lines = new Scanner(list);
                  while (lines.hasNextLine()) older.add(lines.nextLine());
                  lines.close();
                  // A module without a src directory compiles the sources of other projects.
                  if (!sources.exists() || isNew(sources)) {
                    module = pathOf(project.getBasedir());
                    exempt = new StringBuilder(module + "target/generated-sources/annotations/.*");
                    hooks = new StringBuilder();
                    for (file : older) {
                      // runner-tests also compiles the sources of the example.
                      if (file.startsWith(module) || file.startsWith("example/")) exempt.append("|" + file);
                      if (file.startsWith(module) && module.equals("detsim-hooks/")) {
                        hooks.append(file.replaceAll("^.*?/java/|.java$", "").replace('/', '.') + ",");
                      }
                    }
                    errorprone = "-Xplugin:ErrorProne -XepExcludedPaths:.*/(" + exempt + ") ${lint.checks}";
                    // The exempt hooks do not declare where they accept null, so NullAway treats them as a library.
                    if (hooks.length() > 0) errorprone += " -XepOpt:NullAway:UnannotatedClasses=" + hooks;
                  }
                }
              ]]></source>
              <properties><property>errorprone</property></properties>
            </configuration>
          </execution>
          <execution>
            <!-- The linters run in the compiler, so the profile "lint" must compile a module again if another build has compiled any of its classes. -->
            <id>recompile-for-lint</id>
            <phase>initialize</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source><![CDATA[
                target = new File(project.getBuild().getDirectory());
                // Without this directory, the compiler plugin compiles the tests of a module without main classes in every build.
                if (project.getPackaging().equals("jar")) new File(target, "classes").mkdirs();
                marker = new File(target, "compiled-without-lint");
                delete(file) {
                  if (file.isDirectory()) for (each : file.listFiles()) delete(each);
                  file.delete();
                }
                hasCompiled(file) {
                  if (file.isDirectory()) for (each : file.listFiles()) if (hasCompiled(each)) return true;
                  return file.getName().equals("createdFiles.lst") && file.lastModified() >= marker.lastModified();
                }
                if ("${lint.phase}".equals("none")) {
                  target.mkdirs();
                  marker.createNewFile();
                } else if (marker.exists()) {
                  status = new File(target, "maven-status");
                  if (hasCompiled(status)) delete(status);
                  marker.delete();
                }
              ]]></source>
            </configuration>
          </execution>
          <execution>
            <!-- A jar that has its libraries was up to date. Written once more, it would make other modules compile again. -->
            <id>bundled</id>
            <phase>${bundle.phase}</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source>
                jar = new java.util.jar.JarFile(project.getArtifact().getFile());
                bundled = String.valueOf(jar.getEntry("${bundle.to}/".replace('.', '/')) != null);
                jar.close();
              </source>
              <properties><property>bundled</property></properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/**/*.java</include>
              <!-- These match in the root project only. They are the sources of projects that do not inherit from it. -->
              <include>example-suite/src/**/*.java</include>
              <include>verification/example-spring/src/**/*.java</include>
              <include>verification/example-orders/src/**/*.java</include>
            </includes>
            <excludes>
              <!-- Files that are kept as they were. -->
              <exclude>src/test/resources/**</exclude>
            </excludes>
            <eclipse>
              <file>${maven.multiModuleProjectDirectory}/build/eclipse-format.xml</file>
            </eclipse>
            <replaceRegex>
              <!-- The formatter of Eclipse drops it: case A _,B _ -> -->
              <name>a blank between unnamed patterns</name>
              <searchRegex>\b(_,)([A-Z])</searchRegex>
              <replacement>$1 $2</replacement>
            </replaceRegex>
            <importOrder>
              <order>\#,</order>
            </importOrder>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>${lint.phase}</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,26)</version>
                  <message>Maven runs on JDK [${java.version}]: expected 25. Set JAVA_HOME to a JDK 25 while you build detsim.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The further modules of "mvn verify". Any other profile switches this one off. The plugin for Gradle is not here: the API that
           it is compiled against is a download of 158 MB. -->
      <id>all</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <modules>
        <module>integrations/detsim-bom</module>
        <module>integrations/detsim-servers-common</module>
        <module>integrations/detsim-testcontainers</module>
        <module>raft-sample</module>
        <module>integrations/detsim-maven-plugin</module>
        <module>integrations/with-c-compiler</module>
        <module>integrations/detsim-kafka</module>
        <module>verification/world-tests</module>
        <module>verification/runner-tests</module>
        <module>verification/repository-tests</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn -Pquick -pl MODULE -am test -Dtest=NAME: runs any test but a long one. It compiles only changed files. -->
      <id>quick</id>
      <modules>
        <module>verification</module>
      </modules>
      <properties>
        <excludedGroups>proof</excludedGroups>
        <slowModule.skip>false</slowModule.skip>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.quiet>false</test.quiet>
        <!-- Despite its name, "true" compiles a whole module after any change. -->
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Plint: compiles all modules with Error Prone and NullAway, and checks the format. It runs no test. It also writes the jars,
           so that the next build has nothing to compile. -->
      <id>lint</id>
      <modules>
        <module>verification</module>
      </modules>
      <properties>
        <!-- The execution "lint" computes this argument for each module. -->
        <lint>${errorprone}</lint>
        <lint.phase>initialize</lint.phase>
        <slowModule.skip>false</slowModule.skip>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <defaultGoal>package</defaultGoal>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pslow: builds all modules, and runs every test that "mvn verify" leaves out, except the long ones. -->
      <id>slow</id>
      <modules>
        <module>verification</module>
      </modules>
      <properties>
        <groups>slow</groups>
        <excludedGroups>proof</excludedGroups>
        <slowModule.skip>false</slowModule.skip>
        <test.quiet>false</test.quiet>
      </properties>
      <build>
        <defaultGoal>verify</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- As a part of another build, such as a submodule of Git: only what tests need. They are not detsim's own, nor is its format checked. -->
      <id>part</id>
      <activation><file><missing>${maven.multiModuleProjectDirectory}/detsim-hooks/pom.xml</missing></file></activation>
      <modules>
        <module>integrations/detsim-bom</module>
        <module>integrations/detsim-servers-common</module>
        <module>integrations/detsim-testcontainers</module>
      </modules>
      <properties>
        <!-- The compiler does not start if it is to create its archive in a directory that does not exist. -->
        <javac.archive>${project.build.directory}/javac.jsa</javac.archive>
        <spotless.skip>true</spotless.skip>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pinstall: puts what users need into the local repository, with sources and Javadoc; no test is compiled or run. -->
      <id>install</id>
      <modules>
        <module>integrations/detsim-bom</module>
        <module>integrations/detsim-servers-common</module>
        <module>integrations/detsim-testcontainers</module>
        <module>integrations/detsim-maven-plugin</module>
        <module>integrations/detsim-gradle-plugin</module>
        <module>integrations/detsim-gradle-plugin/marker</module>
        <module>integrations/with-c-compiler</module>
      </modules>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <!-- Undone in the modules with a public API. -->
        <maven.javadoc.skip>true</maven.javadoc.skip>
      </properties>
      <build>
        <defaultGoal>install</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution><goals><goal>jar</goal></goals></execution>
            </executions>
            <configuration>
              <sourceFileIncludes><include>${javadoc.files}</include></sourceFileIncludes>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <quiet>true</quiet>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pinstall,spark: with the module for Apache Spark, which is a download of 139 files. -->
      <id>spark</id>
      <modules>
        <module>integrations/detsim-spark</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn -Pinstall,kafka: with the module for Kafka, which carries 43 MB of the broker's jars. -->
      <id>kafka</id>
      <modules>
        <module>integrations/detsim-kafka</module>
      </modules>
    </profile>
    <profile>
      <!-- build/release, together with the profiles above: a list of all that a module brings with it. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution><phase>package</phase><goals><goal>makeBom</goal></goals></execution>
            </executions>
            <configuration>
              <outputFormat>json</outputFormat>
              <includeTestScope>false</includeTestScope>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Praft -Ddetsim.seeds=1000: the Raft sample under many seeds; no other test is compiled or run. -->
      <id>raft</id>
      <modules>
        <module>raft-sample</module>
      </modules>
      <properties>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.quiet>false</test.quiet>
        <!-- Undone in raft-sample. -->
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <defaultGoal>test</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pexample -Dtest=NAME: runs a test of the example without installing detsim. The example does not inherit these properties. -->
      <id>example</id>
      <modules>
        <module>example</module>
      </modules>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <defaultGoal>test</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pproof: the long tests, which have the tag "proof", and no others. -->
      <id>proof</id>
      <modules>
        <module>verification</module>
      </modules>
      <properties>
        <jvm.options/>
        <groups>proof</groups>
        <slowModule.groups>proof</slowModule.groups>
        <slowModule.skip>false</slowModule.skip>
        <largeModule.forks>1C</largeModule.forks>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.quiet>false</test.quiet>
        <excludedGroups/>
      </properties>
      <build>
        <defaultGoal>verify</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pbenchmarks: builds without tests, then measures; see CONTRIBUTING.md. -->
      <id>benchmarks</id>
      <modules>
        <module>verification/world-tests</module>
        <module>verification/libraries</module>
        <module>verification/programs</module>
        <module>verification/benchmarks</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <defaultGoal>verify</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pprices: the same with what it costs to have detsim there, in pairs of JVMs. -->
      <id>prices</id>
      <modules>
        <module>verification/world-tests</module>
        <module>verification/libraries</module>
        <module>verification/programs</module>
        <module>verification/benchmarks</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <defaultGoal>verify</defaultGoal>
      </build>
    </profile>
  </profiles>
</project>
