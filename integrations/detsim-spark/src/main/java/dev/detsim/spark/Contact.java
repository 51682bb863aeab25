package dev.detsim.spark;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.api.plugin.SparkPlugin;
import org.jspecify.annotations.Nullable;

/** Connects units with the driver while they run: Spark makes one in the driver and one in each executor. */
public final class Contact implements SparkPlugin {
    private static final String PLUGINS = "spark.plugins";
    private static final String DIRECTORY = "spark.detsim.results";
    private static volatile @Nullable PluginContext executor;

    /** Spark calls it. */
    public Contact() {
    }

    /** A line of a unit; an empty one only asks. */
    private record Said(int unit, String line) implements Serializable {
    }

    /** The settings of Spark, with which the driver looks for failures in these results. */
    static SparkConf settings(Results results) {
        SparkConf conf = new SparkConf();
        String others = conf.get(PLUGINS, "");
        return conf.set(PLUGINS, (others.isEmpty() ? "" : others + ",") + Contact.class.getName())
                // The limit applies to the sum over all tasks, although the driver writes each result to disk and forgets it.
                .setIfMissing("spark.driver.maxResultSize", "0").set(DIRECTORY, results.directory().toString());
    }

    /** Has the driver print a line of a unit, unless it is empty. Returns {@link Results#failedBefore} of that unit. To be called by tasks. */
    static String[] tell(int unit, String line) {
        PluginContext context = requireNonNull(executor, "this executor started without " + PLUGINS);
        try {
            return (String[]) context.ask(new Said(unit, line));
        } catch (Exception e) {
            throw new UncheckedIOException(new IOException("the driver did not respond to shard " + unit, e));
        }
    }

    @Override
    public DriverPlugin driverPlugin() {
        return new InDriver();
    }

    @Override
    public ExecutorPlugin executorPlugin() {
        return new InExecutor();
    }

    private static final class InDriver implements DriverPlugin {
        private @Nullable Results results;

        @Override
        public Map<String, String> init(SparkContext spark, PluginContext context) {
            results = new Results(Path.of(context.conf().get(DIRECTORY)));
            return Map.of();
        }

        @Override
        public Object receive(Object message) {
            Said said = (Said) message;
            if (!said.line.isEmpty()) {
                System.out.println(said.line);
            }
            return requireNonNull(results, "Spark has not called init").failedBefore(said.unit);
        }
    }

    private static final class InExecutor implements ExecutorPlugin {
        @Override
        public void init(PluginContext context, Map<String, String> settings) {
            executor = context;
        }
    }
}
