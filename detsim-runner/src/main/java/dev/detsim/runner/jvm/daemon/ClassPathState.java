package dev.detsim.runner.jvm.daemon;

import dev.detsim.agent.OwnClasses;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The files that must stay as they are while a daemon lives: all of its class path, except the class files in the project's packages, and the
 * resources in its directories and own jars. {@link RememberedFiles} watches those, but not while the JVM starts and looks for service
 * providers.
 */
final class ClassPathState {
    private static final String CLASS = ".class";
    /** The resources that the JVM reads before they can be watched, or without looking them up. */
    private static final List<String> FIXED =
            List.of("META-INF/services/", "META-INF/versions/", JarFile.MANIFEST_NAME);

    private final List<Path> classPath;
    private final List<Path> otherFiles;
    private final Predicate<String> canReload;
    private final Set<String> ofLibraries = new HashSet<>();
    private final Set<Path> ownJars = new HashSet<>();
    private final Set<String> packages = new TreeSet<>();
    private final Map<Path, String> versions;
    private final Map<Path, ProjectClassFile> classFiles = new HashMap<>();
    /** The own jars stay open until the next comparison, for the content of their class files. */
    private final List<ZipFile> open = new ArrayList<>();

    /**
     * Reads the current state.
     *
     * @param otherFiles files and directories that must not be replaced, such as the JDK's image and the working directory
     * @param canReload  tells whether the classes of a package can be loaded anew
     */
    ClassPathState(List<Path> classPath, List<Path> otherFiles, Predicate<String> canReload) throws IOException {
        this.classPath = classPath;
        this.otherFiles = otherFiles;
        this.canReload = canReload;
        for (var jar : classPath.stream().filter(Files::isRegularFile).toList()) {
            var own = packagesOf(jar);
            if (!isOwn(jar)) {
                ofLibraries.addAll(own);
            } else if (own.isEmpty() || own.stream().anyMatch(canReload)) {
                ownJars.add(jar);
            }
        }
        versions = versions();
    }

    private static boolean isOwn(Path jar) throws IOException {
        return OwnClasses
                .contain(new ProtectionDomain(new CodeSource(jar.toUri().toURL(), (Certificate[]) null), null));
    }

    /** A class loader ignores a file that is no jar. */
    private static Set<String> packagesOf(Path jar) {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).filter(ClassPathState::isClass).map(ClassPathState::packageOf)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException noJar) {
            return Set.of();
        }
    }

    private static boolean isClass(String name) {
        return name.endsWith(CLASS) && !name.endsWith("module-info" + CLASS);
    }

    private static String packageOf(String classFile) {
        String name = classFile.startsWith("META-INF/") ? classFile.replaceFirst("^META-INF/versions/\\d+/", "")
                : classFile;
        return name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
    }

    /** The classes of one package need one loader, so a package that a library has too stays with the library. */
    private boolean isOfProject(String name) {
        return packages.contains(name) || (!ofLibraries.contains(name) && canReload.test(name));
    }

    /** Returns the packages whose classes are loaded anew for each build. */
    Set<String> packages() {
        return packages;
    }

    /** Returns the jars of the project's modules, which may change between builds. */
    Set<Path> ownJars() {
        return ownJars;
    }

    /** Returns the files of the project's classes, as of the last comparison. Some are {@link JarEntries}. */
    Map<Path, ProjectClassFile> classFiles() {
        return classFiles;
    }

    /** Adds the project's new packages, and returns the first difference from the files as they are now. */
    Optional<String> change() throws IOException {
        var now = versions();
        return Stream.concat(versions.keySet().stream(), now.keySet().stream())
                .filter(file -> !versions.getOrDefault(file, "").equals(now.get(file))).findFirst()
                .map(file -> "[" + file + "] has changed");
    }

    private Map<Path, String> versions() throws IOException {
        var all = new TreeMap<Path, String>();
        classFiles.clear();
        while (!open.isEmpty()) {
            open.removeLast().close();
        }
        for (var file : otherFiles) {
            all.put(file, FileVersions.stamp(file));
        }
        for (var entry : classPath) {
            if (Files.isDirectory(entry)) {
                all.put(entry, "directory");
                addDirectory(entry, all);
            } else if (ownJars.contains(entry)) {
                addJar(entry, all);
            } else {
                all.put(entry, FileVersions.stamp(entry));
            }
        }
        return all;
    }

    private void addDirectory(Path root, Map<Path, String> all) throws IOException {
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                if (attributes.isRegularFile() && add(file, name,
                        new ProjectClassFile(file, FileVersions.stamp(attributes), () -> Files.newInputStream(file)))) {
                    all.put(file, FileVersions.content(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** A jar must stay as it is if it cannot be read, or has a name that this locale cannot put into a path. */
    private void addJar(Path jar, Map<Path, String> all) throws IOException {
        try {
            var zip = new ZipFile(jar.toFile());
            open.add(zip);
            zip.stream().filter(entry -> !entry.isDirectory()).forEach(entry -> {
                var file = Path.of(JarEntries.path(jar.toString(), entry.getName()));
                String version = JarEntries.version(entry);
                if (add(file, entry.getName(), new ProjectClassFile(jar, version, () -> zip.getInputStream(entry)))) {
                    all.put(file, version);
                }
            });
        } catch (IOException | InvalidPathException e) {
            all.put(jar, FileVersions.stamp(jar));
        }
    }

    /** Notes a file by its resource name, and returns whether it must stay as it is. */
    private boolean add(Path file, String name, ProjectClassFile ifClass) {
        if (isClass(name) && isOfProject(packageOf(name))) {
            packages.add(packageOf(name));
            classFiles.put(file, ifClass);
            return false;
        }
        return isClass(name) || FIXED.stream().anyMatch(name::startsWith);
    }
}
