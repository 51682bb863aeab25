#!/usr/bin/env bash
# The log of JGroups Raft forgets committed entries if the process was once killed while it took a snapshot.
#
# Version: jgroups-raft 1.1.4.Final, the newest, with its default log (FileBasedLog), on any JDK and file system.
# Behaviour: a snapshot shortens the log: what follows the last committed entry is copied to entries.raft.tmp, which then takes the
#   place of the log. A process that ends in between, as by `kill -9`, leaves that file behind. The next snapshot writes over its
#   beginning and does not cut off the rest, so old entries stand behind the new ones from then on. The next start takes the last of
#   those for the end of the log. Entries of equal size meet this always, others where one happens to begin at the right place.
# Expected: Raft counts on each member to keep what it has stored; lastAppended() gives "the index of the last append entry" (Javadoc of Log).
# Who meets it: a cluster that takes snapshots under load. One kill is enough, even long ago; no power has to fail.
# Way out: delete entries.raft.tmp before each start.
# Output seen:
#   committed: 210, last entry after the next start: 200
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Member.java <<'JAVA'
import java.nio.file.Path;
import java.util.Map;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;

class Member {
    public static void main(String[] args) throws Exception {
        Path directory = Path.of("log").toAbsolutePath();
        try (FileBasedLog log = new FileBasedLog()) {
            log.init(directory.toString(), Map.of());
            switch (args[0]) {
                case "killed" -> {
                    append(log, 200);
                    log.commitIndex(100);
                    endWhenFileGrows(directory.resolve("entries.raft.tmp"));
                    log.truncate(100); // as RAFT does when it has taken a snapshot
                }
                case "goes-on" -> {
                    log.commitIndex(200);
                    log.truncate(200);
                    append(log, 210);
                    log.commitIndex(210);
                }
                default -> System.out.printf("committed: %d, last entry after the next start: %d%n", log.commitIndex(),
                        log.lastAppended());
            }
        }
    }

    static void append(FileBasedLog log, int last) {
        for (long index = log.lastAppended() + 1; index <= last; index++) {
            log.append(index, LogEntries.create(new LogEntry(1, new byte[250_000])));
        }
    }

    /** Ends the process, as kill -9 does, when a part of the file is there. */
    static void endWhenFileGrows(Path file) {
        new Thread(() -> {
            while (file.toFile().length() == 0) {
                Thread.onSpinWait();
            }
            Runtime.getRuntime().halt(137);
        }).start();
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>1.1.4.Final</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
run() { java -cp 'jars/*' Member.java "$1" 2> "$1.err"; }

run killed || [[ $? == 137 ]]
if [[ ! -s log/entries.raft.tmp ]]; then
    echo "The process did not end in the middle of the snapshot: run this again." >&2
    exit 1
fi
run goes-on
found=$(run read)
echo "$found"
if [[ $found == *": 210, "*": 210" ]]; then
    echo "CHANGED: the log has all committed entries." >&2
    exit 1
fi
echo "As described: committed entries are missing at the end of the log."
