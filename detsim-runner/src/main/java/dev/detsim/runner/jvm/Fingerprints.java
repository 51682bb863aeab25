package dev.detsim.runner.jvm;

import dev.detsim.EnvironmentPart;
import dev.detsim.core.build.PerBuild;
import dev.detsim.core.run.Worlds;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the fingerprint of this JVM and of the classes that are built in directories of its class path. */
public final class Fingerprints {
    /** Of the classes as they were when this JVM was first asked: those that it has loaded. */
    private static final Map<List<Path>, String> DIGESTS = PerBuild.map();
    private static final Map<List<Path>, String> OTHER_FILES = PerBuild.map();

    private Fingerprints() {
    }

    /** The fingerprint of a run of a test of {@code type}. */
    public static Fingerprint of(Class<?> type, Properties system) {
        Worlds.prepare();
        return new Fingerprint(version(), system.getProperty("java.vm.version", "unknown"), cds(system),
                Worlds.accessPoints(), asserts(type),
                DIGESTS.computeIfAbsent(roots(type, system).toList(), roots -> ClassDigest.of(roots.stream())),
                software(type.getClassLoader()), Optional.empty());
    }

    /** Returns a digest of what a fingerprint leaves out: the sizes and dates of the jars and resources on the class path. */
    public static String ofOtherFiles(Class<?> type, Properties system) {
        return OTHER_FILES.computeIfAbsent(roots(type, system).toList(), ClassDigest::ofOtherFiles);
    }

    private static Map<String, String> software(ClassLoader loader) {
        return ServiceLoader.load(EnvironmentPart.class, loader).stream().map(ServiceLoader.Provider::get)
                .collect(Collectors.toMap(EnvironmentPart::name, EnvironmentPart::version, (first, _) -> first));
    }

    /** That of detsim. */
    public static String version() {
        return Optional.ofNullable(Fingerprints.class.getPackage().getImplementationVersion()).orElse("development");
    }

    /**
     * HotSpot says "mixed mode, sharing" if it has mapped the archive; the flags only say whether it should. ZGC takes the
     * classes from there, and makes the objects itself.
     */
    private static String cds(Properties system) {
        if (!system.getProperty("java.vm.info", "").contains("sharing")) {
            return "off";
        }
        return ManagementFactory.getGarbageCollectorMXBeans().stream().anyMatch(gc -> gc.getName().startsWith("ZGC"))
                ? "classes" : "on";
    }

    /** Those of the JDK itself have a status of their own. */
    private static String asserts(Class<?> type) {
        return AssertionStatus.of(type.getClassLoader()) + (Object.class.desiredAssertionStatus() ? ",system" : "");
    }

    /** Tools do not agree on what they call the class path, or put the tests on one of their own. */
    private static Stream<Path> roots(Class<?> type, Properties system) {
        var entries = system.getProperty("java.class.path", "").split(File.pathSeparator);
        var classPath = Stream.concat(Stream.of(entries).filter(entry -> !entry.isEmpty()),
                Loaders.classPath(type.getClassLoader())).map(Path::of);
        return Stream.concat(codeSource(type).stream(), classPath).map(path -> path.toAbsolutePath().normalize())
                .distinct();
    }

    private static Optional<Path> codeSource(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource()).map(CodeSource::getLocation)
                .filter(location -> location.getProtocol().equals("file"))
                .map(location -> Path.of(URI.create(location.toString())));
    }
}
