#!/usr/bin/env bash
# Kafka Streams cannot group or count where numbers are written with Arabic digits, as in Egypt: it refuses the names that it has made itself.
#
# Version: kafka-streams 4.4.0, on any JDK.
# Behaviour: the number in the name of a processor is written by the rules of the default locale. In Egypt that is ٠٠٠٠٠٠٠٠٠٢, and a name may
#   have ASCII letters and digits only, so that StreamsBuilder throws a TopologyException.
# Who meets it: programs and tests on machines that are set to such a country. Everywhere else it works, so no test of the program shows it.
# Way out: -Duser.country=US, or Locale.setDefault(Locale.ROOT) before the first use.
# Output seen:
#   en-US: built
#   ar-EG: org.apache.kafka.streams.errors.TopologyException: Invalid topology: Name "KSTREAM-AGGREGATE-٠٠٠٠٠٠٠٠٠٢" is illegal, ...
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Count.java <<'JAVA'
class Count {
    public static void main(String[] args) {
        try {
            var words = new org.apache.kafka.streams.StreamsBuilder();
            words.stream("words").groupByKey().count();
            words.build();
            System.out.println("built");
        } catch (org.apache.kafka.streams.errors.TopologyException e) {
            System.out.println(e);
        }
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
count() { java -Duser.language="$1" -Duser.country="$2" -Dstdout.encoding=UTF-8 -cp 'jars/*' Count.java 2>/dev/null; }

america=$(count en US)
egypt=$(count ar EG)
printf 'en-US: %s\nar-EG: %s\n' "$america" "$egypt"
if [[ $america != built || $egypt != *TopologyException*KSTREAM-AGGREGATE-*illegal* ]]; then
    echo "CHANGED: Kafka Streams counts in Egypt, too, or nowhere." >&2
    exit 1
fi
echo "As described: it counts in America only."
