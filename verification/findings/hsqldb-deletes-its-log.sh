#!/usr/bin/env bash
# HSQLDB deletes the log with confirmed commits if a loss of power takes back the renaming of its small .properties file.
#
# Version: HSQLDB 2.7.4, the newest, with hsqldb.write_delay=false, by which each commit is forced to the disk.
# Behaviour: the first commit after an orderly start forces the log, then writes "modified=yes" into a new file and renames it to
#   NAME.properties. Nothing forces the new name. If the power fails before the file system has done so by itself, the old file is back:
#   it says "modified=no", so the next start takes the log for a left-over and deletes it, with all that was committed since.
# Promised: "at each commit a file synch operation is performed" (HSQLDB on WRITE_DELAY FALSE, quoted in
#   https://mail-archive.com/sequoia@lists.forge.continuent.org/msg02989.html).
# Who meets it: a database that loses its power soon after its first commit. ext4 and XFS make the name durable with the next
#   commit, or within some seconds; btrfs within 30 seconds, however many commits there are.
# Way out: after the first commit, force the directory: FileChannel.open(directory).force(true).
# Output seen (the script puts the old file back by hand, where a power cut would):
#   rows after the next start: 4 with the new .properties file, 1 with the old one
#
# Exits with 0 while that is so. Needs bash, a JDK from 17 on, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Orders.java <<'JAVA'
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;

class Orders {
    public static void main(String[] args) throws Exception {
        try (Connection connection = DriverManager.getConnection(
                "jdbc:hsqldb:file:" + args[1] + "/shop;hsqldb.write_delay=false;hsqldb.lock_file=false");
                Statement statement = connection.createStatement()) {
            switch (args[0]) {
                case "first-day" -> {
                    statement.execute("create table orders (id int primary key)");
                    statement.execute("insert into orders values (1)");
                    statement.execute("shutdown");
                }
                case "second-day" -> {
                    statement.execute("insert into orders values (2)");
                    statement.execute("insert into orders values (3)");
                    statement.execute("insert into orders values (4)");
                    Runtime.getRuntime().halt(0); // as when the power fails
                }
                default -> {
                    ResultSet rows = statement.executeQuery("select count(*) from orders");
                    rows.next();
                    System.out.println(rows.getInt(1));
                }
            }
        }
    }
}
JAVA

cat > pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.hsqldb</groupId><artifactId>hsqldb</artifactId><version>2.7.4</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars
run() { java -cp 'jars/*' Orders.java "$1" "$2" 2> /dev/null; }

run first-day disk
cp disk/shop.properties old
run second-day disk
cp -r disk cut-off
cp old cut-off/shop.properties
new=$(run read disk)
found=$(run read cut-off)
echo "rows after the next start: $new with the new .properties file, $found with the old one"
if [[ $new != 4 || $found != 1 ]]; then
    echo "CHANGED: the log is read, whatever the .properties file says." >&2
    exit 1
fi
echo "As described: the log with confirmed commits was deleted."
