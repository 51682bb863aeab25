#!/usr/bin/env bash
# A failing test does not fail a Maven build if the engine that ran it says that the test is a class.
#
# Version: maven-surefire-plugin 3.6.1 with JUnit Platform 6.1.3, on JDK 17. Surefire 3.5.4 with Platform 1.14.5 does the same.
# Behaviour: the JUnit Platform lets an engine report a test whose source is a class, not a method. Surefire has such an engine run, is told
#   of the failure, and reports no test at all: the build succeeds.
# Who meets it: authors and users of engines for tests that are whole classes.
# Way out: report the class as a container with one test in it.
# Output seen:
#   the engine runs LoneTest, which fails
#   [INFO] Tests run: 0, Failures: 0, Errors: 0, Skipped: 0
#   [INFO] BUILD SUCCESS
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
mkdir -p src/test/java/lone src/test/resources/META-INF/services

echo 'package lone; class LoneTest { }' > src/test/java/lone/LoneTest.java
echo lone.LoneEngine > src/test/resources/META-INF/services/org.junit.platform.engine.TestEngine
cat > src/test/java/lone/LoneEngine.java <<'JAVA'
package lone;

import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;

public class LoneEngine implements TestEngine {
    @Override
    public String getId() {
        return "lone";
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        var engine = new EngineDescriptor(id, "lone");
        engine.addChild(new AbstractTestDescriptor(id.append("class", "LoneTest"), "LoneTest", ClassSource.from(LoneTest.class)) {
            @Override
            public Type getType() {
                return Type.TEST;
            }
        });
        return engine;
    }

    @Override
    public void execute(ExecutionRequest request) {
        var engine = request.getRootTestDescriptor();
        var listener = request.getEngineExecutionListener();
        listener.executionStarted(engine);
        for (var test : engine.getChildren()) {
            System.out.println("the engine runs " + test.getDisplayName() + ", which fails");
            listener.executionStarted(test);
            listener.executionFinished(test, TestExecutionResult.failed(new AssertionError("as it should")));
        }
        listener.executionFinished(engine, TestExecutionResult.successful());
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>lone</artifactId><version>1</version>
  <properties>
    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-engine</artifactId><version>${PLATFORM:-6.1.3}</version><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><artifactId>maven-surefire-plugin</artifactId><version>${SUREFIRE:-3.6.1}</version></plugin>
  </plugins></build>
</project>
XML

seen=$(mvn --batch-mode test | grep -E 'the engine runs|Tests run|BUILD' || true)
echo "$seen"
if [[ $seen != *"which fails"*"Tests run: 0"*"BUILD SUCCESS"* ]]; then
    echo "CHANGED: the failing test is no longer lost." >&2
    exit 1
fi
echo "As described: the failing test is lost."
