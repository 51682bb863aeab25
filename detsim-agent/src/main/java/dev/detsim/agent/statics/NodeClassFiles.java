package dev.detsim.agent.statics;

import dev.detsim.agent.ClassFileReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class files of a loader that a simulated process has created. They may exist only on its node's disk, which the agent cannot
 * see while it works in real mode. It uses no lambdas, because it runs while the JVM loads a class.
 */
final class NodeClassFiles {
    private NodeClassFiles() {
    }

    /** Returns the class file, or null if the loader finds none or fails to read it. */
    static byte @Nullable [] tryRead(ClassLoader loader, String className) {
        DetsimLoaderCall.enter(loader);
        try {
            URL url = ClassFileReader.locate(loader, className);
            if (url == null) {
                return ClassFileReader.tryRead(loader, className);
            }
            byte[] shared = fromSharedLoader(loader, className, url);
            return shared != null ? shared : read(url);
        } catch (IOException | RuntimeException | LinkageError unreadable) {
            return null;
        } finally {
            DetsimLoaderCall.exit();
        }
    }

    /** The JVM keeps the jars of its own loaders open, whereas the process would have to open one for each class. */
    private static byte @Nullable [] fromSharedLoader(ClassLoader loader, String className, URL url) {
        DetsimMode.enterOutside();
        try {
            for (ClassLoader shared : new ClassLoader[] {DetsimLoaderCall.sharedAncestor(loader),
                DetsimStartup.loader}) {
                if (url.toString().equals(String.valueOf(ClassFileReader.locate(shared, className)))) {
                    return ClassFileReader.tryRead(shared, className);
                }
            }
            return null;
        } finally {
            DetsimMode.exitOutside();
        }
    }

    /** A cached connection would leave the jar open in the process, and could show a jar that has since been replaced. */
    private static byte[] read(URL url) throws IOException {
        URLConnection connection = url.openConnection();
        connection.setUseCaches(false);
        try (InputStream in = connection.getInputStream()) {
            return in.readAllBytes();
        }
    }
}
