#!/usr/bin/env bash
# A store of H2 (MVStore) that was not closed forgets its last commit, although that was synced.
#
# Version: H2 2.5.252, on any JDK from 11 and any file system. 2.2.224, 2.3.232 and 2.4.240 keep all.
# Behaviour: new versions go where old ones were, once those have not been used for the retention time. When the process then
#   ends without close(), as by `kill -9`, the next open() finds an older version, without an error. No power has to fail.
# Who meets it: whoever relies on commit() and sync() of a store with autoCommitDisabled(). This program sets a retention time
#   of 0 to come to the point. With the default of 45 s it takes a store that old: then 22 commits in a row were lost.
# Way out: MVStore.setReuseSpace(false), or 2.4.240. The source after 2.5.252 notes the new version before it writes the header.
# Output seen:
#   committed and synced: 100
#   found after the end of the process: 99
#
# Exits with 0 while that is so. Needs bash, a JDK, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Commits.java <<'JAVA'
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

class Commits {
    public static void main(String[] args) {
        MVStore store = new MVStore.Builder().fileName("numbers.mv").autoCommitDisabled().open();
        MVMap<Integer, Integer> map = store.openMap("map");
        if (args[0].equals("read")) {
            System.out.println(map.values().stream().max(Integer::compare).get());
            return;
        }
        store.setRetentionTime(0);
        for (int i = 1; i <= 100; i++) {
            map.put(i % 10, i);
            store.commit();
            store.sync();
        }
        System.out.println(100);
        Runtime.getRuntime().halt(0);
    }
}
JAVA

mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact=com.h2database:h2:"${H2:-2.5.252}" -DoutputDirectory="$dir"
run() { java -cp h2-*.jar Commits.java "$1"; }

committed=$(run write)
found=$(run read)
printf 'committed and synced: %s\nfound after the end of the process: %s\n' "$committed" "$found"
if [[ $found == "$committed" ]]; then
    echo "CHANGED: nothing is lost." >&2
    exit 1
fi
echo "As described: the last commit is lost."
