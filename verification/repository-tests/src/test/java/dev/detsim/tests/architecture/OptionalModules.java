package dev.detsim.tests.architecture;

import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The integrations that have an API. This module does not depend on them, so a partial build, or one without a C compiler, may lack them. */
final class OptionalModules {
    private static final List<String> NAMES = List.of("postgres", "kafka", "servers", "testcontainers");

    private OptionalModules() {
    }

    /** Returns the classes in the API packages of the modules that are built. */
    static Stream<Class<?>> classes() {
        return NAMES.stream().filter(OptionalModules::isBuilt).flatMap(OptionalModules::classes);
    }

    /** Returns whether a line of an API file is about a module that is not built. */
    static boolean isMissing(String fact) {
        return NAMES.stream().anyMatch(name -> fact.startsWith("dev.detsim." + name + ".") && !isBuilt(name));
    }

    private static boolean isBuilt(String name) {
        return Files.exists(output(name).resolve("dev/detsim/" + name + "/package-info.class"));
    }

    private static Path output(String name) {
        return Repository.ROOT.resolve("integrations/detsim-" + name + "/target/classes");
    }

    private static Stream<Class<?>> classes(String name) {
        try (var files = Files.list(output(name).resolve("dev/detsim/" + name))) {
            var loader = new URLClassLoader(
                    new URL[] {output(name).toUri().toURL(), output("testcontainers").toUri().toURL(),
                        output("servers-common").toUri().toURL()},
                    OptionalModules.class.getClassLoader());
            var classes = new ArrayList<Class<?>>();
            for (String file : files.map(path -> path.getFileName().toString()).filter(each -> each.endsWith(".class"))
                    .toList()) {
                classes.add(Class.forName("dev.detsim." + name + "." + file.replace(".class", ""), false, loader));
            }
            return classes.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
