#!/usr/bin/env bash
# After a power failure during a commit, Xodus can accept that commit although its first bytes are missing. The store is then unreadable.
#
# Version: Xodus 2.0.1, with durable writes.
# Behavior: a commit appends its data and then a root record, and calls fsync once. Until fsync returns, a file system may store a later
#   page without an earlier one, which then reads as zeros. Recovery often stops at the zeros. If its parser gets past them, it takes
#   the root record behind them, because no checksum covers the data.
# No power fails here. For each commit that crosses a 4 KiB boundary, a copy of the log gets zeros for the bytes before that boundary.
# As a control, another copy ends at that boundary instead.
# Output seen:
#   first page lost: Unexpected root page type: -128
#   first page lost: recovers
#   last page lost: recovers
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Torn.java <<'JAVA'
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeSet;
import jetbrains.exodus.ExodusException;
import jetbrains.exodus.bindings.LongBinding;
import jetbrains.exodus.bindings.StringBinding;
import jetbrains.exodus.env.*;

class Torn {
    static final int PAGE = 4096;
    static final String LOG = "00000000000.xd";

    public static void main(String[] args) throws Exception {
        var outcomes = new TreeSet<String>();
        try (Environment environment = open(Path.of("db"))) {
            Store store = store(environment);
            for (int i = 0; i < 500; i++) {
                long key = i;
                int before = (int) Files.size(Path.of("db", LOG));
                environment.executeInTransaction(transaction -> store.put(transaction, LongBinding.longToEntry(key),
                        StringBinding.stringToEntry("x".repeat((int) key * 10 % 1000))));
                byte[] log = Files.readAllBytes(Path.of("db", LOG));
                int boundary = (before / PAGE + 1) * PAGE;
                if (boundary < log.length) {
                    outcomes.add("last page lost: " + recover(Arrays.copyOf(log, boundary), i));
                    Arrays.fill(log, before, boundary, (byte) 0);
                    outcomes.add("first page lost: " + recover(log, i));
                }
            }
        }
        outcomes.forEach(System.out::println);
        System.exit(0);
    }

    static String recover(byte[] log, int confirmed) throws Exception {
        Path copy = Files.createTempDirectory(Path.of("."), "copy");
        Files.write(copy.resolve(LOG), log);
        try (Environment environment = open(copy)) {
            Store store = store(environment);
            int keys = environment.computeInReadonlyTransaction(transaction -> {
                int count = 0;
                for (Cursor cursor = store.openCursor(transaction); cursor.getNext(); count++) {
                    cursor.getKey();
                }
                return count;
            });
            return keys == confirmed || keys == confirmed + 1 ? "recovers" : "has other keys";
        } catch (ExodusException e) {
            return e.getMessage().replaceFirst(", address.*", "");
        }
    }

    static Environment open(Path directory) {
        return Environments.newInstance(directory.toFile(), new EnvironmentConfig().setLogDurableWrite(true).setGcEnabled(false));
    }

    static Store store(Environment environment) {
        return environment.computeInTransaction(
                transaction -> environment.openStore("numbers", StoreConfig.WITHOUT_DUPLICATES, transaction));
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.jetbrains.xodus</groupId><artifactId>xodus-environment</artifactId><version>2.0.1</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
javac -cp 'jars/*' Torn.java
outcomes=$(java -cp '.:jars/*' Torn 2> log) || { cat log >&2; exit 1; }
echo "$outcomes"
if [[ $outcomes != *'first page lost: Unexpected root page type'* || $(grep 'last page' <<< "$outcomes") != 'last page lost: recovers' ]]; then
    echo "CHANGED: the outcomes differ from the description." >&2
    exit 1
fi
echo "As described: a commit without its first page makes the store unreadable."
