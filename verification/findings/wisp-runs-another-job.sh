#!/usr/bin/env bash
# Wisp runs an hourly job at once when another job is cancelled at the moment at which it is due.
#
# Version: Wisp 2.5.0, on JDK 17.
# Behaviour: the scheduler sees that the first job in its queue is due, gives up its lock, takes it again, and runs the first job in the
#   queue. If the due one was cancelled in between, that is the next one, whenever that is due. A job that was to run once, at a certain
#   time, has then had its only run.
# Who meets it: whoever cancels jobs that are about to run. It is rare: without the clock below, it took one of 19,000 tries.
# Way out: let a job look whether it is wanted, instead of cancelling it; or let each job look at the time when it begins.
# Output seen; the number of jobs differs from run to run, from ten to some thousand:
#   jobs cancelled until the hourly one ran: 704
#   the hourly job ran after 9 s
#
# Exits with 0 while that is so. Needs bash, a JDK, two processors, and Maven. The scheduler's clock, which Wisp lets its users set,
# tells the program when a job is looked at, so that it is cancelled just then.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Hourly.java <<'JAVA'
import com.coreoz.wisp.Scheduler;
import com.coreoz.wisp.SchedulerConfig;
import com.coreoz.wisp.schedule.Schedules;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

class Hourly {
    static final long BEGIN = System.nanoTime();
    static volatile long due = Long.MAX_VALUE;
    static volatile boolean lookedAt;
    static volatile long ran;

    public static void main(String[] args) throws Exception {
        Scheduler scheduler = new Scheduler(SchedulerConfig.builder().timeProvider(Hourly::time).build());
        scheduler.schedule("hourly", () -> ran = System.nanoTime(), Schedules.fixedDelaySchedule(Duration.ofHours(1)));
        int cancelled = 0;
        while (ran == 0 && System.nanoTime() - BEGIN < 300_000_000_000L) {
            scheduler.schedule("short", () -> { }, Schedules.fixedDelaySchedule(Duration.ofMillis(2)));
            due = scheduler.findJob("short").get().nextExecutionTimeInMillis();
            while (!lookedAt) {
                Thread.onSpinWait();
            }
            scheduler.cancel("short").toCompletableFuture().get();
            cancelled++;
            due = Long.MAX_VALUE;
            lookedAt = false;
        }
        System.out.println("jobs cancelled until the hourly one ran: " + cancelled);
        System.out.println(ran == 0 ? "the hourly job did not run" : "the hourly job ran after " + (ran - BEGIN) / 1_000_000_000 + " s");
        System.exit(0);
    }

    static long time() {
        long now = System.currentTimeMillis();
        if (now >= due && Thread.currentThread().getName().equals("Wisp Monitor")) {
            lookedAt = true;
            long end = System.nanoTime() + ThreadLocalRandom.current().nextLong(20_000);
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
        }
        return now;
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>hourly</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>com.coreoz</groupId><artifactId>wisp</artifactId><version>${WISP:-2.5.0}</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Hourly.java 2>log)
echo "$seen"
if [[ $seen != *"job ran after"* ]]; then
    echo "CHANGED: the hourly job did not run early within five minutes." >&2
    exit 1
fi
echo "As described: an hourly job runs when another one is cancelled."
