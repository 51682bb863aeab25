package dev.detsim.runner.jvm.daemon;

import dev.detsim.core.run.Input;
import dev.detsim.core.run.ProjectScope;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The files and resources that a daemon may remember, each with its version at the first lookup. A file counts even if it did not
 * exist. Examples are the JDK's security properties, and the configuration of the logger that the JDK itself uses.
 *
 * <p>{@link Readers} tells from the stack whether the result of a lookup can outlive the build. A file that such code writes, such as a
 * log, may change, but must not disappear.
 */
final class RememberedFiles {
    /** The kernel makes these files up whenever they are read. */
    private static final List<String> OF_THE_KERNEL = List.of("/proc", "/sys", "/dev");

    private final List<String> ignored = new ArrayList<>(OF_THE_KERNEL);
    private final List<String> classDirectories = new ArrayList<>();
    private final Set<String> ownJars = new HashSet<>();
    private final Readers readers;
    private final Consumer<Input> onRead;
    private final Map<Path, String> contents = new ConcurrentSkipListMap<>();
    private final Map<Path, String> listings = new ConcurrentSkipListMap<>();
    /** Tells for each written file whether it existed after the last build. */
    private final Map<Path, Boolean> outputs = new ConcurrentSkipListMap<>();

    /** Creates an empty record. {@link ClassPathState} watches the class files, and the jars of libraries. */
    private RememberedFiles(Readers readers, Consumer<Input> onRead, String classPath, Set<Path> own) {
        this.readers = readers;
        this.onRead = onRead;
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            var file = new File(entry);
            var names = List.of(file.getAbsolutePath(), realPath(file));
            if (own.contains(Path.of(realPath(file)))) {
                ownJars.addAll(names);
                names.forEach(jar -> classDirectories.add(JarEntries.root(jar)));
            } else {
                (file.isDirectory() ? classDirectories : ignored).addAll(names);
            }
        }
    }

    /** The class loader uses this form. */
    private static String realPath(File file) {
        try {
            return file.getCanonicalPath();
        } catch (IOException e) {
            return file.getAbsolutePath();
        }
    }

    /** Starts to record the lookups of this JVM. {@code onRead} gets all reads of files that can change while the daemon lives. */
    static RememberedFiles watch(Readers readers, Consumer<Input> onRead, Set<Path> ownJars) {
        var files = new RememberedFiles(readers, onRead, System.getProperty("java.class.path"), ownJars);
        // The listeners also run while a class is loaded, and must then find their own classes ready.
        files.read(System.getProperty("java.home"));
        FileVersions.content(Path.of(System.getProperty("java.home"), "conf", "security", "java.security"));
        FileVersions.listing(Path.of(System.getProperty("java.home")));
        var _ = readers.isOpeningJar();
        files.ownJars.forEach(jar -> FileVersions.content(Path.of(JarEntries.root(jar))));
        ProjectScope.watchFiles(files::read, files::listed, files::written);
        ProjectScope.watchJars(files::readEntry);
        return files;
    }

    /** A class loader or a URL uses no more of a jar than the entries that it then looks up. */
    private void read(String name) {
        if (!ownJars.contains(name) || !readers.isOpeningJar()) {
            note(name, contents, FileVersions::content);
            passOn(Input.Kind.FILE, name);
        }
    }

    private void readEntry(String jar, String name) {
        if (ownJars.contains(jar)) {
            read(JarEntries.path(jar, name));
        }
    }

    private void listed(String name) {
        note(name, listings, FileVersions::listing);
        passOn(Input.Kind.LISTING, name);
    }

    private void passOn(Input.Kind kind, String name) {
        if (!isIn(name, ignored)) {
            onRead.accept(new Input(kind, name));
        }
    }

    private void written(String name) {
        note(name, outputs, _ -> false);
    }

    private <V> void note(String name, Map<Path, V> versions, Function<Path, V> version) {
        if (isIgnored(name) || !readers.mayRemember()) {
            return;
        }
        try {
            versions.computeIfAbsent(Path.of(name).toAbsolutePath(), version);
        } catch (InvalidPathException noFile) {
            // No file can ever have this name.
        }
    }

    private boolean isIgnored(String name) {
        return isIn(name, ignored) || (name.endsWith(".class") && isIn(name, classDirectories));
    }

    private static boolean isIn(String name, List<String> roots) {
        for (String root : roots) {
            if (name.startsWith(root) && (name.length() == root.length() || name.charAt(root.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    /** Notes which of the written files the build has left. */
    void endBuild() {
        outputs.replaceAll((file, _) -> Files.exists(file));
    }

    /** Returns the first difference from the files as they are now. */
    Optional<String> change() {
        return change(contents, FileVersions::content).or(() -> change(listings, FileVersions::listing))
                .or(() -> outputs.entrySet().stream().filter(file -> file.getValue() && !Files.exists(file.getKey()))
                        .findFirst().map(file -> "[" + file.getKey() + "] was deleted"));
    }

    private Optional<String> change(Map<Path, String> versions, Function<Path, String> version) {
        return versions.entrySet().stream().filter(file -> !outputs.containsKey(file.getKey()))
                .filter(file -> !file.getValue().equals(version.apply(file.getKey()))).findFirst()
                .map(file -> "[" + file.getKey() + "] has changed");
    }
}
