package dev.detsim.agent.cache;

import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/**
 * Reads the identity hashes of the classes in the JDK's default archive, in a JVM that runs nothing else. The JVM of the agent cannot tell
 * them: it may have another archive or none, and a hash that earlier code has caused looks like an archived one.
 */
final class ArchiveProbe {
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private ArchiveProbe() {
    }

    /** Returns whether the JDK comes with an archive of classes that have been hashed: those of JDK 27 have not. */
    static boolean hasArchive() {
        return Runtime.version().feature() < 27
                && Files.exists(Path.of(System.getProperty("java.home"), "lib", "server", "classes.jsa"));
    }

    /** Returns the table for {@link DetsimArchive#use}. It is empty if the JDK has no archive or no launcher. */
    static long[] hashes() {
        if (!hasArchive()) {
            return new long[0];
        }
        try {
            Process jvm = start(command());
            byte[] output = jvm.getInputStream().readAllBytes();
            long[] hashes = new long[jvm.onExit().join().exitValue() == 0 ? output.length / Long.BYTES : 0];
            ByteBuffer.wrap(output).asLongBuffer().get(hashes);
            Arrays.sort(hashes);
            return hashes;
        } catch (IOException | URISyntaxException cannotStart) {
            return new long[0];
        }
    }

    /**
     * Avoids {@link ProcessBuilder#start}, which logs. That would load the project's logging library before the agent can rewrite it, and
     * only in the JVM that creates the cache, whose runs no other JVM could then replay.
     */
    private static Process start(ProcessBuilder jvm) throws IOException {
        try {
            Method start = Class.forName("java.lang.ProcessImpl").getDeclaredMethod("start", String[].class, Map.class,
                    String.class, Redirect[].class, boolean.class);
            Redirect[] streams = {jvm.redirectInput(), jvm.redirectOutput(), jvm.redirectError()};
            return (Process) DetsimModules.open(start).invoke(null, jvm.command().toArray(new String[0]),
                    jvm.environment(), null, streams, false);
        } catch (InvocationTargetException e) {
            throw new IOException(e.getCause());
        } catch (ReflectiveOperationException otherJdk) {
            return jvm.start();
        }
    }

    /** With {@code java.instrument}, the JVM starts as one with an agent does, and gives the system class loader the same hash. */
    private static ProcessBuilder command() throws URISyntaxException {
        File jar = new File(ArchiveProbe.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ProcessBuilder jvm = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:auto", "-Xlog:disable", "-XX:+UseSerialGC", "-Xmx64m", "--add-modules=java.instrument",
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", jar.getPath(),
                ArchiveProbe.class.getName());
        jvm.environment().keySet().removeAll(OPTION_VARIABLES);
        return jvm.redirectError(Redirect.DISCARD);
    }

    /** Writes the entries of the table to standard output. It reads them all first and uses no lambdas, because linking hashes classes. */
    public static void main(String[] args) throws IOException {
        // No code hashes this class, so it has a hash only if the archive is in use.
        if (!isHashed(IllegalMonitorStateException.class)) {
            return;
        }
        List<Long> entries = new ArrayList<>();
        addIfHashed(entries, DetsimArchive.LOADER, ClassLoader.getSystemClassLoader());
        for (Class<?> type : archivedClasses()) {
            addIfHashed(entries, type.getName(), type);
            if (type != void.class) {
                addIfHashed(entries, type.arrayType().getName(), type.arrayType());
            }
        }
        DataOutputStream out = new DataOutputStream(System.out);
        for (long entry : entries) {
            out.writeLong(entry);
        }
        out.flush();
    }

    private static List<Class<?>> archivedClasses() throws IOException {
        List<Class<?>> classes = new ArrayList<>(List.of(int.class, long.class, boolean.class, byte.class, char.class,
                short.class, float.class, double.class, void.class));
        Path list = Path.of(System.getProperty("java.home"), "lib", "classlist");
        for (String line : Files.exists(list) ? Files.readAllLines(list) : List.of("java/lang/Object")) {
            if (!line.startsWith("#") && !line.startsWith("@")) {
                addIfPresent(classes, line.split(" ", 2)[0].replace('/', '.'));
            }
        }
        return classes;
    }

    private static void addIfPresent(List<Class<?>> classes, String name) {
        try {
            classes.add(Class.forName(name, false, null));
        } catch (ClassNotFoundException absent) {
            // The list is that of a full JDK, and an image may have fewer modules.
        }
    }

    private static void addIfHashed(List<Long> entries, String name, Object object) {
        if (isHashed(object)) {
            entries.add((long) name.hashCode() << 32 | System.identityHashCode(object));
        }
    }

    /** Returns whether an object had a hash before this call, which stores one in its header otherwise. */
    private static boolean isHashed(Object object) {
        long header = Unsafe.getUnsafe().getLongVolatile(object, 0L);
        return System.identityHashCode(object) != 0 && Unsafe.getUnsafe().getLongVolatile(object, 0L) == header;
    }
}
