#!/usr/bin/env bash
# A thread that waits for a connection of Agroal gets "acquisition timeout" while the pool is empty and could open one.
#
# Version: Agroal 3.2.1 (the pool of Quarkus), on JDK 17.
# Behaviour: a thread that finds all connections in use waits until one is given back. A connection that has got older than maxLifetime
#   while it was in use is closed when it is given back, and nobody tells those who wait that there is room now. They wait for the rest of
#   acquisitionTimeout, and fail; without one, they wait until others use the pool.
# Who meets it: whoever sets maxLifetime and leaves minSize at 0, as it is by default, when all connections are in use for a moment and
#   then come back too old, as after a burst of long queries.
# Way out: a minSize of 1 or more, so that the pool opens another one.
# Output seen:
#   the only connection is given back after 1 s
#   in use: 0, in the pool: 0
#   who waited: Sorry, acquisition timeout! after 5 s
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Waiter.java <<'JAVA'
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

class Waiter {
    public static void main(String[] args) throws Exception {
        var configuration = new AgroalDataSourceConfigurationSupplier()
                .metricsEnabled()
                .connectionPoolConfiguration(pool -> pool
                        .maxSize(1)
                        .minSize(Integer.parseInt(args[0]))
                        .maxLifetime(Duration.ofMillis(200))
                        .acquisitionTimeout(Duration.ofSeconds(5))
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl("jdbc:h2:mem:")));
        try (AgroalDataSource source = AgroalDataSource.from(configuration)) {
            Connection only = source.getConnection();
            Thread waiting = new Thread(() -> System.out.println("who waited: " + take(source)));
            waiting.start();
            Thread.sleep(1000);
            only.close();
            System.out.println("the only connection is given back after 1 s");
            Thread.sleep(1000);
            var metrics = source.getMetrics();
            System.out.println("in use: " + metrics.activeCount() + ", in the pool: " + metrics.availableCount());
            waiting.join();
        }
    }

    static String take(AgroalDataSource source) {
        long begin = System.nanoTime();
        String outcome = "has a connection";
        try {
            source.getConnection().close();
        } catch (SQLException e) {
            outcome = e.getMessage();
        }
        return outcome + " after " + (System.nanoTime() - begin) / 1_000_000_000 + " s";
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>waiter</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>${AGROAL:-3.2.1}</version></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.4.240</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Waiter.java "${MIN_SIZE:-0}")
echo "$seen"
if [[ $seen != *"acquisition timeout"* ]]; then
    echo "CHANGED: who waits gets a connection." >&2
    exit 1
fi
echo "As described: the pool is empty, and who waits for a connection gets none."
