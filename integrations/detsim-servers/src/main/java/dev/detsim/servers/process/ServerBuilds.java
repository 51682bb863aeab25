package dev.detsim.servers.process;

import dev.detsim.EnvironmentPart;
import dev.detsim.core.build.PerBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** Puts the builds of the known products, and of the programs that {@code detsim.servers} lists, into the environment fingerprint. */
public final class ServerBuilds implements EnvironmentPart {
    private static final Map<Installations, Set<String>> KNOWN = PerBuild.map(); // never iterated

    /** For the service loader. */
    public ServerBuilds() {
    }

    @Override
    public String name() {
        return "servers";
    }

    @Override
    public String version() {
        Set<String> builds = ofThisMachine();
        return builds.isEmpty() ? "none" : String.join(",", builds);
    }

    /** Returns the builds that the fingerprint covers. Each build computes them once for each value of the option. */
    public static synchronized Set<String> ofThisMachine() {
        Set<String> builds = KNOWN.computeIfAbsent(Installations.ofThisMachine(), ServerBuilds::of);
        if (Thread.currentThread().isInterrupted()) {
            KNOWN.clear(); // The search may have skipped a server.
        }
        return Collections.unmodifiableSet(builds);
    }

    static Set<String> of(Installations installations) {
        var builds = new TreeSet<String>();
        for (Product product : Product.values()) {
            add(builds, () -> product.find(installations).program());
        }
        for (Path entry : installations.selected()) {
            if (Files.isRegularFile(entry)) {
                add(builds, () -> entry);
            }
        }
        return builds;
    }

    private static void add(Set<String> builds, Callable<Path> program) {
        try {
            builds.add(Installations.buildOf(program.call()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception missing) {
            // A test that needs the server reports the reason.
        }
    }
}
