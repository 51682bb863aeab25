package dev.detsim.spark;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.api.java.JavaSparkContext;
import scala.Function1;
import scala.Function2;
import scala.collection.Iterator;
import scala.reflect.ClassTag;
import scala.runtime.BoxedUnit;

/**
 * Runs the shards of a sweep on Apache Spark. Each shard is a task that starts one command:
 *
 * <pre>
 * spark-submit --class dev.detsim.spark.SparkUnits detsim-spark.jar 400 sweep-17 java -cp … com.example.RaftSweep
 * </pre>
 *
 * The driver stores the results in its directory {@code sweep-17}. Shards that already have results are skipped, so you can resume after
 * a driver crash with the same command.
 */
public final class SparkUnits {
    private SparkUnits() {
    }

    /** What each task does; a lambda could not travel otherwise. */
    @FunctionalInterface
    private interface Work extends Function1<Iterator<Integer>, UnitResult>, Serializable {
    }

    /**
     * Runs all shards that have no results yet.
     *
     * @param arguments the number of shards, the results directory, and the command that runs one shard
     */
    public static void main(String[] arguments) {
        if (arguments.length < 3 || !arguments[0].matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException(
                    """
                            [%s]: expected the number of shards, a results directory, and the command that runs one shard, \
                            for example: 400 sweep-17 java …"""
                            .formatted(String.join(" ", arguments)));
        }
        int count = Integer.parseInt(arguments[0]);
        Results results = new Results(Path.of(arguments[1]));
        List<Integer> missing = results.missing(count);
        System.out.printf("detsim: %d of %d shards remain to be run%n", missing.size(), count);
        if (!missing.isEmpty()) {
            run(new UnitTask(count, results.date(), List.copyOf(List.of(arguments).subList(2, arguments.length))),
                    missing, results);
        }
    }

    /** Keeps the results of each unit as soon as they come. */
    private static void run(UnitTask task, List<Integer> units, Results results) {
        Work work = unit -> task.run(unit.next(), Contact::tell);
        Function2<Object, UnitResult, BoxedUnit> keep = (place, result) -> {
            results.keep(result);
            result.output().lines().forEach(System.out::println);
            return BoxedUnit.UNIT;
        };
        try (JavaSparkContext spark = new JavaSparkContext(Contact.settings(results))) {
            spark.sc().runJob(spark.parallelize(units, units.size()).rdd(), work, keep,
                    ClassTag.apply(UnitResult.class));
        }
    }
}
