#!/usr/bin/env bash
# Commons DBCP forgets pools that were registered with its driver when two threads register some, each with a PoolingDriver of its own.
#
# Version: Commons DBCP 2.14.0, on JDK 17.
# Behaviour: all PoolingDrivers keep their pools in one static HashMap, but registerPool locks the driver that it is called on. Two drivers
#   change the map at the same time, and some of the pools are gone: getConnectionPool, and any connection by jdbc:apache:commons:dbcp:NAME,
#   ends with "Pool not registered".
# Who meets it: whoever calls new PoolingDriver() where pools are made, in place of asking DriverManager for the one that is registered
#   there, and makes pools in several threads, as servers with a database for each customer do. Here each thread registers 20,000 of
#   them, so that the moment comes within some ten rounds.
# Way out: one driver for all: DriverManager.getDriver("jdbc:apache:commons:dbcp:").
# Output seen (names and numbers differ):
#   a driver for each thread: Pool not registered: 1-3474; lost in round 14: 1 of 40,000
#   one driver for both: none lost in 20 rounds
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Pools.java <<'JAVA'
import java.sql.Connection;
import java.sql.SQLException;
import org.apache.commons.dbcp2.PoolingDriver;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.ObjectPool;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;

class Pools {
    static final int POOLS = 20_000;
    static final int ROUNDS = 200;

    public static void main(String[] args) throws Exception {
        System.out.println("a driver for each thread: " + outcome(new PoolingDriver(), new PoolingDriver(), ROUNDS));
        var only = new PoolingDriver();
        System.out.println("one driver for both: " + outcome(only, only, ROUNDS / 10));
    }

    static String outcome(PoolingDriver first, PoolingDriver second, int rounds) throws Exception {
        for (int round = 1; round <= rounds; round++) {
            var threads = new Thread[] {new Thread(() -> register(first, 0)), new Thread(() -> register(second, 1))};
            for (var thread : threads) {
                thread.start();
            }
            for (var thread : threads) {
                thread.join();
            }
            int lost = 0;
            String message = "";
            for (int i = 0; i < 2 * POOLS; i++) {
                try {
                    first.getConnectionPool(i % 2 + "-" + i / 2);
                    first.closePool(i % 2 + "-" + i / 2);
                } catch (SQLException e) {
                    message = lost++ == 0 ? e.getMessage() : message;
                }
            }
            if (lost > 0) {
                return message + "; lost in round " + round + ": " + lost + " of 40,000";
            }
        }
        return "none lost in " + rounds + " rounds";
    }

    static void register(PoolingDriver driver, int thread) {
        ObjectPool<Connection> pool = new GenericObjectPool<>(new NoConnections());
        for (int i = 0; i < POOLS; i++) {
            driver.registerPool(thread + "-" + i, pool);
        }
    }

    static class NoConnections extends BasePooledObjectFactory<Connection> {
        @Override
        public Connection create() throws SQLException {
            throw new SQLException("not needed here");
        }

        @Override
        public PooledObject<Connection> wrap(Connection connection) {
            return new DefaultPooledObject<>(connection);
        }
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>pools</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId><version>${DBCP:-2.14.0}</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Pools.java)
echo "$seen"
if [[ $seen != *"Pool not registered"* || $seen != *"both: none lost"* ]]; then
    echo "CHANGED: two drivers keep all pools." >&2
    exit 1
fi
echo "As described: pools that were registered are gone."
