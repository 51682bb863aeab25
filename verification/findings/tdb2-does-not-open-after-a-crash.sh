#!/usr/bin/env bash
# A process that ends in the middle of a commit can leave a TDB2 database of Apache Jena that does not open any more.
#
# Version: Jena 5.6.0, and 6.2.0, the newest (JENA=6.2.0, with a JDK from 21 on), on any file system.
# Behaviour: a commit writes its journal in pieces: a header of 16 bytes, its data, the next header. open() reads the journal
#   to its end, and takes a piece that is not whole for an error, not for the end of a commit that nobody was told of. So does it with
#   what a loss of power leaves of a journal. All data is there, but no program gets at it.
# Promised: "Use of transactions protects a TDB dataset against data corruption, unexpected process termination and system
#   crashes." (https://jena.apache.org/documentation/tdb/tdb_transactions.html)
# Who meets it: whoever writes to a TDB2 database when the process is killed, the memory runs out, or the power fails.
# Way out: empty the file journal.jrnl when open() has thrown this. Nothing that was confirmed is lost, as shown below.
# Here no process is killed: the journal gets the first 16 bytes that a real commit has written, as a kill behind them leaves it.
# Output seen:
#   opened: TransactionException: Failed to read the journal entry data: wanted 24 bytes, got -1
#   opened with an empty journal: 100 triples
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Crash.java <<'JAVA'
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.apache.jena.dboe.transaction.txn.TransactionException;
import org.apache.jena.query.Dataset;
import org.apache.jena.rdf.model.Resource;
import org.apache.jena.rdf.model.ResourceFactory;
import org.apache.jena.system.Txn;
import org.apache.jena.tdb2.TDB2Factory;
import org.apache.jena.vocabulary.RDFS;

class Crash {
    static final Path JOURNAL = Path.of("db/Data-0001/journal.jrnl");
    static final int HEADER = 16;

    public static void main(String[] args) throws Exception {
        if (args[0].equals("write")) {
            Dataset dataset = TDB2Factory.connectDataset("db");
            FutureTask<byte[]> journal = new FutureTask<>(Crash::journalOfACommit);
            new Thread(journal).start();
            for (int i = 0; i < 100 || !journal.isDone(); i++) {
                Resource resource = ResourceFactory.createResource("urn:" + i % 100);
                Txn.executeWrite(dataset, () -> dataset.getDefaultModel().add(resource, RDFS.label, "label"));
            }
            dataset.close();
            Files.write(JOURNAL, Arrays.copyOf(journal.get(), HEADER));
            return;
        }
        try {
            Dataset dataset = TDB2Factory.connectDataset("db");
            System.out.println(Txn.calculateRead(dataset, () -> dataset.getDefaultModel().size()) + " triples");
        } catch (TransactionException e) {
            System.out.println("TransactionException: " + e.getMessage());
        }
    }

    static byte[] journalOfACommit() throws IOException {
        byte[] journal = {};
        while (journal.length < HEADER) {
            journal = Files.readAllBytes(JOURNAL);
        }
        return journal;
    }
}
JAVA

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.jena</groupId><artifactId>jena-tdb2</artifactId><version>${JENA:-5.6.0}</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
javac -cp 'jars/*' Crash.java
run() { java -cp '.:jars/*' Crash "$1" 2> log || { cat log >&2; exit 1; }; }

run write
broken=$(run read)
: > db/Data-0001/journal.jrnl
emptied=$(run read)
printf 'opened: %s\nopened with an empty journal: %s\n' "$broken" "$emptied"
if [[ $broken != TransactionException* || $emptied != '100 triples' ]]; then
    echo "CHANGED: the database opens." >&2
    exit 1
fi
echo "As described: the database does not open until its journal is emptied."
