#!/usr/bin/env bash
# Conscrypt cannot be used where the language is Turkish or Azerbaijani: it looks for a native library with the letter ı in its name.
#
# Version: conscrypt-openjdk-uber 2.5.2, on Linux and any JDK.
# Behaviour: the name of the system is made of the word LINUX in small letters, by the rules of the default locale. In Turkish the small I is ı,
#   and there is no library for lınux, so the first use of Conscrypt ends in an UnsatisfiedLinkError.
# Who meets it: servers and tests on machines that are set to Turkish. Everywhere else it works, so no test of the program shows it.
# Way out: -Duser.language=en, or Locale.setDefault(Locale.ROOT) before the first use.
# Output seen:
#   en: Conscrypt
#   tr: java.lang.UnsatisfiedLinkError: no conscrypt_openjdk_jni-lınux-x86_64 in java.library.path: ...
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Start.java <<'JAVA'
class Start {
    public static void main(String[] args) {
        try {
            System.out.println(org.conscrypt.Conscrypt.newProvider().getName());
        } catch (UnsatisfiedLinkError e) {
            System.out.println(e);
        }
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>2.5.2</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
start() { java -Duser.language="$1" -Dstdout.encoding=UTF-8 -cp 'jars/*' Start.java 2>/dev/null; }

english=$(start en)
turkish=$(start tr)
printf 'en: %s\ntr: %s\n' "$english" "$turkish"
if [[ $english != Conscrypt || $turkish != *UnsatisfiedLinkError*lınux* ]]; then
    echo "CHANGED: Conscrypt starts in Turkish, too, or nowhere." >&2
    exit 1
fi
echo "As described: it starts in English only."
