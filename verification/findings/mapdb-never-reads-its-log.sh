#!/usr/bin/env bash
# MapDB never reads its write-ahead log: after a kill in the middle of commit(), half of a transaction is in the map.
#
# Version: MapDB 3.1.0, the newest, and 3.0.10, with transactionEnable(), on any JDK and file system.
# Behaviour: commit() writes all changes into a log, syncs it, and only then changes the file itself. The next open() looks at
#   the file alone. When the process ended in between, as by `kill -9`, the file keeps what had been written until then, and
#   there is no error. The log lies beside it, complete. In other places of commit() an end leaves a file that can be opened, but
#   later calls throw: "Broken bit parity", or ArrayIndexOutOfBoundsException.
# Promised: that the log makes "file changes atomic and durable" (http://www.mapdb.org/book/performance/).
# Who meets it: whoever turned transactions on to be safe from crashes. No power has to fail.
# Way out: none within MapDB 3. Copy the file while it is closed, or take a store that recovers.
# Output seen (the numbers vary; they add up to 2000):
#   values after the end of the process: {1=1886, 2=114}
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Commit.java <<'JAVA'
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

class Commit {
    static final Path FILE = Path.of("numbers.db");

    public static void main(String[] args) throws IOException {
        DB db = DBMaker.fileDB(FILE.toFile()).transactionEnable().make();
        Map<Integer, byte[]> map = db.hashMap("map", Serializer.INTEGER, Serializer.BYTE_ARRAY).createOrOpen();
        if (args[0].equals("read")) {
            Map<Byte, Integer> counts = new TreeMap<>();
            map.values().forEach(value -> counts.merge(value[0], 1, Integer::sum));
            System.out.println(counts);
            return;
        }
        setAll(map, 1);
        db.commit();
        setAll(map, 2);
        endWhenFileChanges();
        db.commit();
    }

    static void setAll(Map<Integer, byte[]> map, int number) {
        byte[] value = new byte[10_000];
        Arrays.fill(value, (byte) number);
        for (int key = 0; key < 2000; key++) {
            map.put(key, value);
        }
    }

    /** Ends the process, as kill -9 does, when commit() has begun to write values into the file. */
    static void endWhenFileChanges() throws IOException {
        int values = 1 << 20; // where they begin, behind the first page
        try (FileChannel file = FileChannel.open(FILE)) {
            ByteBuffer now = file.map(FileChannel.MapMode.READ_ONLY, values, file.size() - values);
            ByteBuffer before = ByteBuffer.allocate(now.capacity()).put(now.duplicate()).flip();
            new Thread(() -> {
                while (now.equals(before)) {
                    Thread.onSpinWait();
                }
                Runtime.getRuntime().halt(137);
            }).start();
        }
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.mapdb</groupId><artifactId>mapdb</artifactId><version>3.1.0</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
run() { java -cp 'jars/*' Commit.java "$1"; }

run write || [[ $? == 137 ]]
found=$(run read)
printf 'values after the end of the process: %s\n' "$found"
if [[ $found != '{1='*', 2='* ]]; then
    echo "CHANGED: the transaction is there as a whole, or not at all." >&2
    exit 1
fi
echo "As described: half of the transaction is there."
