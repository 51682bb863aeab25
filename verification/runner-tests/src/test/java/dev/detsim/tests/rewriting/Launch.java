package dev.detsim.tests.rewriting;

import dev.detsim.runner.SeedSweep;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs methods of {@link Races} as an IDE does, and prints how many have passed. */
public final class Launch {
    private Launch() {
    }

    /** Arguments: the names of the methods. */
    public static void main(String[] args) {
        var methods = Stream.of(args).map(name -> DiscoverySelectors.selectMethod(Races.class, name)).toList();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(methods).build(),
                listener);
        listener.getSummary().getFailures().forEach(failure -> System.out.println(failure.getException()));
        System.out.println("passed: " + listener.getSummary().getTestsSucceededCount());
    }

    /** Runs them through {@code SeedSweep}, which attaches the agent instead of starting a child JVM. */
    public static final class Attaching {
        private Attaching() {
        }

        /** Arguments: the names of the methods. */
        public static void main(String[] args) {
            System.out.println("loaded early: " + List.of(Races.class.getDeclaredClasses()));
            for (String name : args) {
                try {
                    SeedSweep.seeds(name.equals("correct") ? 5 : 100).named(name)
                            .run(_ -> {
                                switch (name) {
                                    case "monitor" -> new Races().monitor();
                                    case "references" -> new Races().references();
                                    default -> new Races().correct();
                                }
                            });
                    System.out.println("passed: " + name);
                } catch (AssertionError e) {
                    e.printStackTrace(System.out);
                }
            }
        }
    }

    /** The same in a class loader of its own, as the console launcher runs the classes of its option {@code --class-path}. */
    static final class InOwnLoader {
        private InOwnLoader() {
        }

        /** Arguments: the class path, then the names of the methods. */
        public static void main(String[] args) throws Exception {
            List<URL> urls = new ArrayList<>();
            for (String entry : args[0].split(File.pathSeparator)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(InOwnLoader.class.getPackageName() + ".Launch$Attaching").getMethod("main", String[].class)
                    .invoke(null, (Object) Stream.of(args).skip(1).toArray(String[]::new));
        }
    }
}
