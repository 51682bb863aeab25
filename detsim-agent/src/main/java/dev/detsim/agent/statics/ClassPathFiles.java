package dev.detsim.agent.statics;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Fingerprints of the class files on a class path. Those in jars need not be read, since the directory of a jar has
 * checksum and length. What an earlier JVM has found in a jar holds until a jar changes, so none need be opened. A
 * loader may search other places, too: what is not found here must be read.
 */
final class ClassPathFiles {
    /** No class file has it. */
    static final long UNKNOWN = 0;
    private final String classPath;
    private final List<Place> places;
    private final List<Directory> directories = new ArrayList<>();
    private final Map<String, InJar> found;
    private @Nullable Jars jars;
    private volatile boolean changed;

    /**
     * A place where loaders search, with the length and time that show whether a jar has changed, as the JVM checks it
     * for its own archives. For directories both are constant.
     */
    record Place(String path, long length, long modified) {
        private static final long DIRECTORY = -1;

        /** A file that does not exist may come to be. */
        static Place of(File file) {
            return file.isDirectory() ? new Place(file.getPath(), DIRECTORY, DIRECTORY)
                    : new Place(file.getPath(), file.length(), file.lastModified());
        }

        boolean isDirectory() {
            return length == DIRECTORY;
        }

        boolean isAsBefore() {
            Place now = of(new File(path));
            return now.length == length && now.modified == modified;
        }
    }

    /** The first jar that has a class, by its number among the places, and the fingerprint; or their number, and none. */
    record InJar(int place, long fingerprint) {
    }

    /** The files in a directory may change at any time. */
    private record Directory(int place, Path path) {
    }

    /** The findings that are kept for the next JVM. */
    record Memory(String classPath, List<Place> places, Map<String, InJar> found) {
        static final Memory NONE = new Memory("", List.of(), Map.of());

        boolean holds(String now) {
            boolean holds = classPath.equals(now);
            for (int i = 0; holds && i < places.size(); i++) {
                holds = places.get(i).isAsBefore();
            }
            return holds;
        }
    }

    ClassPathFiles(String classPath, Memory memory) {
        this.classPath = classPath;
        boolean holds = memory.holds(classPath);
        jars = holds ? null : Jars.open(classPath);
        places = holds ? memory.places() : jars.places();
        found = new ConcurrentHashMap<>(holds ? memory.found() : Map.of());
        for (int i = 0; i < places.size(); i++) {
            if (places.get(i).isDirectory()) {
                directories.add(new Directory(i, Path.of(places.get(i).path())));
            }
        }
    }

    /** Returns the findings, which then count as remembered. */
    Memory memory() {
        changed = false;
        return new Memory(classPath, places, Map.copyOf(found));
    }

    /** Returns whether no jar has changed. */
    boolean isAsBefore() {
        return places.stream().allMatch(Place::isAsBefore);
    }

    /** Whether there is more to be remembered. */
    boolean hasChanged() {
        return changed;
    }

    /** The fingerprint of a class, by its internal name, where the first of those places has it. */
    long fingerprint(String className) {
        InJar inJar = inJar(className);
        long before = inDirectories(inJar.place(), className + ".class");
        return before == UNKNOWN ? inJar.fingerprint() : before;
    }

    /** Looks for a class that the next JVM will ask for. */
    InJar inJar(String className) {
        InJar inJar = found.get(className);
        if (inJar == null) {
            inJar = jars().find(className + ".class");
            found.put(className, inJar);
            changed = true;
        }
        return inJar;
    }

    private synchronized Jars jars() {
        Jars open = jars;
        if (open == null) {
            open = Jars.open(classPath);
            jars = open;
        }
        return open;
    }

    private long inDirectories(int end, String file) {
        for (Directory directory : directories) {
            Path path = directory.path().resolve(file);
            if (directory.place() < end && Files.isRegularFile(path)) {
                return read(path);
            }
        }
        return UNKNOWN;
    }

    private static long read(Path file) {
        try {
            return Fingerprints.brief(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new IllegalStateException("[" + file + "] cannot be read: " + e, e);
        }
    }
}
