#!/usr/bin/env bash
# SimplePool of Spring Integration loses one of its places for good when two threads use a fresh pool at once.
#
# Version: Spring Integration 7.2.0 (seen in 7.0.8, too), on JDK 17.
# Behaviour: releaseItem() first offers the item to others, then takes it off the list of those in use. A thread that got it in between
#   holds an item that is not on that list. When this one is released, it is ignored ("Ignoring release … not in use"): the item never
#   comes back, nor does its place. It can happen whenever the pool is not full yet, or has thrown away stale items.
# Who meets it: CachingSessionFactory (FTP, SFTP, SMB) and CachingClientConnectionFactory (TCP) keep their sessions in such a pool. With
#   a limited size they end in "Timed out while waiting to acquire a pool entry" though nobody holds a session; with an unlimited one,
#   sessions stay open that nobody uses.
# Way out: take as many items as the pool has places, and release them, before threads share it. A full pool loses nothing, until
#   one of its items is stale.
# Output seen; the number of pools differs from run to run, from some hundred to a hundred thousand:
#   pools of two places until one was lost: 31505
#   in use: 0, idle: 1
#   second item: Timed out while waiting to acquire a pool entry.
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, two processors, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Places.java <<'JAVA'
import java.util.concurrent.CyclicBarrier;
import org.springframework.integration.util.PoolItemNotAvailableException;
import org.springframework.integration.util.SimplePool;

class Places {
    static final long END = System.nanoTime() + 300_000_000_000L;
    static SimplePool<Object> pool = fresh();
    static int pools = 1;
    static boolean done;

    public static void main(String[] args) throws Exception {
        CyclicBarrier bothDone = new CyclicBarrier(2, Places::look);
        Thread other = new Thread(() -> use(bothDone));
        other.start();
        use(bothDone);
        other.join();

        System.out.println("pools of two places until one was lost: " + pools);
        System.out.println("in use: " + pool.getActiveCount() + ", idle: " + pool.getIdleCount());
        pool.getItem();
        try {
            pool.getItem();
            System.out.println("second item: there");
        } catch (PoolItemNotAvailableException e) {
            System.out.println("second item: " + e.getMessage());
        }
    }

    static void use(CyclicBarrier bothDone) {
        try {
            while (!done) {
                for (int i = 0; i < 20; i++) {
                    pool.releaseItem(pool.getItem());
                }
                bothDone.await();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static void look() {
        done = pool.getIdleCount() < pool.getAllocatedCount() || System.nanoTime() > END;
        if (!done) {
            pool = fresh();
            pools++;
        }
    }

    static SimplePool<Object> fresh() {
        SimplePool<Object> pool = new SimplePool<>(2, new SimplePool.PoolItemCallback<>() {
            @Override
            public Object createForPool() {
                return new Object();
            }

            @Override
            public boolean isStale(Object item) {
                return false;
            }

            @Override
            public void removedFromPool(Object item) {
            }
        });
        pool.setWaitTimeout(2000);
        return pool;
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>places</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.springframework.integration</groupId><artifactId>spring-integration-core</artifactId>
      <version>${INTEGRATION:-7.2.0}</version>
    </dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Places.java)
echo "$seen"
if [[ $seen != *"second item: Timed out"* ]]; then
    echo "CHANGED: no pool has lost a place within five minutes." >&2
    exit 1
fi
echo "As described: nobody uses the pool, and it has one item for two places."
