#!/usr/bin/env bash
# A property that a plugin gives a project by putIfAbsent, computeIfAbsent or merge is lost in Maven 4.
#
# Version: maven-model 4.0.0-rc-5, on JDK 17. In 3.9.16 all of them are kept.
# Behaviour: getProperties() of a model gives a view that writes each change back to the model. What these three methods add is not among
#   the keys that are written back, so that the next call of getProperties() does not have it. setProperty, put and putAll work.
# Who meets it: plugins that set a property only if the project has none, such as an empty argLine for Surefire.
# Way out: setProperty, after a look whether the property is there.
# Output seen:
#   setProperty: hello
#   putIfAbsent: null
#   computeIfAbsent: null
#   merge: null
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Lost.java <<'JAVA'
import org.apache.maven.model.Model;

class Lost {
    public static void main(String[] args) {
        var model = new Model();
        model.getProperties().setProperty("setProperty", "hello");
        model.getProperties().putIfAbsent("putIfAbsent", "hello");
        model.getProperties().computeIfAbsent("computeIfAbsent", key -> "hello");
        model.getProperties().merge("merge", "hello", (old, added) -> added);
        for (var name : new String[] {"setProperty", "putIfAbsent", "computeIfAbsent", "merge"}) {
            System.out.println(name + ": " + model.getProperties().getProperty(name));
        }
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>lost</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.maven</groupId><artifactId>maven-model</artifactId><version>${MAVEN_MODEL:-4.0.0-rc-5}</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Lost.java)
echo "$seen"
if [[ $seen != *"putIfAbsent: null"* ]]; then
    echo "CHANGED: what putIfAbsent adds is kept." >&2
    exit 1
fi
echo "As described: what putIfAbsent adds is lost."
