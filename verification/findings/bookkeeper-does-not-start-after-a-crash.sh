#!/usr/bin/env bash
# A bookie that loses its power soon after its first start does not start again.
#
# Version: Apache BookKeeper 4.18.2, on any file system that keeps a name before the data, such as ext4.
# Behaviour: at its first start a bookie writes a file VERSION into its directories, and forces it nowhere. A loss of power within the
#   next half minute can leave it empty, and so can a kill while it is written. From then on the bookie refuses to start.
# Who meets it: whoever sets up a cluster on machines that fail in its first minute; entries that were confirmed by then are in it.
# Way out: `sync` on its machine after the first start of a bookie.
# Here nothing loses its power: the recorder of the JVM shows that the file is not forced, and it is emptied as a loss of power leaves it.
# Output seen:
#   first start: done
#   VERSION: 126 bytes, forced: false
#   start with an empty VERSION: InvalidCookieException: java.io.EOFException: Exception in parsing cookie
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Cookies.java <<'JAVA'
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.bookkeeper.bookie.BookieException;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.server.EmbeddedServer;
import org.apache.bookkeeper.server.conf.BookieConfiguration;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

class Cookies {
    public static void main(String[] args) throws Exception {
        var zooKeeper = new NIOServerCnxnFactory();
        zooKeeper.configure(new InetSocketAddress("127.0.0.1", 0), 100);
        zooKeeper.startup(new ZooKeeperServer(new File("zk"), new File("zk"), 1000));
        ServerConfiguration conf = new ServerConfiguration();
        conf.setMetadataServiceUri("zk+hierarchical://127.0.0.1:" + zooKeeper.getLocalPort() + "/ledgers");
        conf.setAdvertisedAddress("127.0.0.1");
        conf.setAllowLoopback(true);
        conf.setJournalDirName("journal");
        conf.setLedgerDirNames(new String[] {"data"});
        BookKeeperAdmin.initNewCluster(conf);
        Files.createDirectories(Path.of("journal"));
        Files.createDirectories(Path.of("data"));

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            System.out.println("first start: " + start(conf));
            recording.dump(Path.of("forces.jfr"));
        }
        Path cookie = Path.of("data/current/VERSION");
        boolean forced = false;
        for (RecordedEvent force : RecordingFile.readAllEvents(Path.of("forces.jfr"))) {
            forced |= force.getString("path").endsWith("VERSION");
        }
        System.out.println("VERSION: " + Files.size(cookie) + " bytes, forced: " + forced);
        Files.write(cookie, new byte[0]);
        System.out.println("start with an empty VERSION: " + start(conf));
        System.exit(0);
    }

    static String start(ServerConfiguration conf) throws Exception {
        try {
            EmbeddedServer.builder(new BookieConfiguration(conf)).build().getLifecycleComponentStack().close();
            return "done";
        } catch (BookieException e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.bookkeeper</groupId><artifactId>bookkeeper-server</artifactId><version>4.18.2</version></dependency>
    <!-- The server of ZooKeeper needs these, but does not say so. -->
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.2.39</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.7</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
javac -cp 'jars/*' Cookies.java
java -cp '.:jars/*' Cookies > out 2> log || { cat log >&2; exit 1; }
said=$(grep -E '^(first start|VERSION|start with an empty VERSION): ' out)
echo "$said"
if [[ $said != *'forced: false'*'InvalidCookieException'* ]]; then
    echo "CHANGED: the file is forced, or the bookie starts without it." >&2
    exit 1
fi
echo "As described: the bookie does not start with what a loss of power leaves."
