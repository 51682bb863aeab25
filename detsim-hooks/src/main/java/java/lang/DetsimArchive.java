package java.lang;

import java.util.Arrays;

/**
 * The identity hashes of the classes in the JDK's archive. A class that the JVM takes from there brings its hash along;
 * one that is rewritten while it is loaded does not, and neither does any class in a JVM without the archive or with
 * ZGC. All get the hash that the archive has, so that it does not matter when and why a JVM has loaded them.
 */
public final class DetsimArchive {
    /** The name under which the table has the system class loader. */
    public static final String LOADER = "the system class loader";

    /** The hash of a class's name in the upper half, its own in the lower, in ascending order. */
    private static long[] hashes = {};

    private DetsimArchive() {
    }

    /** From now on these are known. */
    public static void use(long[] known) {
        hashes = known;
    }

    private static long entry(String name) {
        return (long) name.hashCode() << 32;
    }

    /** The hash of a class in the archive, or 0. */
    static int hashOf(Class<?> c) {
        return hashes.length == 0 || c.getClassLoader() != null ? 0 : find(c.getName());
    }

    /** The hash of the system class loader, which gets it while the JVM starts; 0 for other loaders. */
    static int hashOf(ClassLoader loader) {
        return hashes.length > 0 && loader == ClassLoader.getSystemClassLoader() ? find(LOADER) : 0;
    }

    private static int find(String name) {
        long entry = entry(name);
        int i = -1 - Arrays.binarySearch(hashes, entry);
        return i < hashes.length && hashes[i] >> 32 == entry >> 32 ? (int) hashes[i] : 0;
    }
}
