package java.lang;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells the race detector which classes of the JDK are meant for one thread, and which are trusted to synchronize. */
public final class DetsimRaceFrames {
    /** Classes that are thread-safe, and that work on the program's objects too. Only their own accesses are not recorded. */
    private static final String[] THREAD_SAFE = {"java.io.ObjectStreamClass", "java.io.Piped", "java.io.PrintStream",
        "java.lang.Appendable",
        "java.lang.CharSequence", "java.lang.DetsimCallbackHooks", "java.lang.DetsimHashHooks", "java.lang.Iterable",
        "java.lang.String", "java.nio.file.Files", "java.util.ImmutableCollections", "java.util.concurrent.",
        "java.util.stream."};

    /** Classes with caches and other shared state of their own, such as the parts of a {@code Schema}. No race is reported while one of their methods runs. */
    private static final String[] TRUSTED = {"com.sun.jmx.", "com.sun.jndi.", "com.sun.management.", "com.sun.net.",
        "com.sun.org.apache.xerces.internal.impl.dv.", "com.sun.org.apache.xerces.internal.impl.xpath.",
        "com.sun.org.apache.xerces.internal.impl.xs.",
        "java.io.ClassCache", "java.io.File", "java.lang.", "java.math.", "java.net.", "java.nio.channels.",
        "java.nio.charset.", "java.nio.file.", "java.rmi.", "java.security.Provider", "java.security.SecureRandom",
        "java.security.Security", "java.security.cert.", "java.time.", "java.util.Currency", "java.util.Locale",
        "java.util.ResourceBundle", "java.util.ServiceLoader", "java.util.Timer", "java.util.jar.JarFile",
        "java.util.logging.", "java.util.regex.Pattern", "java.util.zip.ZipFile", "javax.crypto.JceSecurity",
        "javax.management.", "javax.net.", "jdk.", "sun."};

    /** The exceptions to that. All classes that no list names are watched too. */
    private static final String[] WATCHED = {"java.lang.AbstractStringBuilder", "java.nio.charset.CharsetDecoder",
        "java.nio.charset.CharsetEncoder", "jdk.internal.random.", "jdk.internal.util.ArraysSupport",
        "jdk.internal.util.random.", "sun.security.ec.ECDSASignature",
        "sun.security.rsa.RSASignature", "sun.security.provider.Digest",
        "sun.security.provider.MD", "sun.security.provider.SHA"};

    private DetsimRaceFrames() {
    }

    /** Returns whether the accesses of the JDK class with this binary name are recorded. */
    public static boolean isWatched(String name) {
        return isForOneThread(name) || !(has(THREAD_SAFE, name) || has(TRUSTED, name));
    }

    /** No builder is thread-safe. Those of the JVM's own infrastructure must not call hooks. */
    private static boolean isForOneThread(String name) {
        return has(WATCHED, name) || (name.endsWith("Builder") || name.endsWith("BuilderImpl"))
                && (name.startsWith("java.") && !name.startsWith("java.lang.") || name.startsWith("jdk.internal.net."));
    }

    private static boolean has(String[] prefixes, String name) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the current access is made for the call at this place: that call is on the stack, and neither the simulator nor a trusted
     * class is above it. Call in real mode.
     */
    static boolean leadTo(String place) {
        return StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES).walk(new Search(place));
    }

    /** The search of {@link #leadTo}. It is a class, because a hook must not link a lambda. */
    private record Search(String place) implements Function<Stream<StackFrame>, Boolean> {
        @Override
        public Boolean apply(Stream<StackFrame> stack) {
            boolean isInHook = true;
            String callee = "";
            for (Iterator<StackFrame> frames = stack.iterator(); frames.hasNext();) {
                StackFrame frame = frames.next();
                String name = frame.getClassName();
                if (frame instanceof ClassFrameInfo info && info.isHidden()) {
                    if (isOfReference(name, callee)) {
                        return true;
                    }
                    continue;
                }
                isInHook &= DetsimOrigin.isHook(name);
                if (isOfMethod(name, frame.getMethodName())) {
                    return true;
                }
                if (!isInHook && isTrusted(name)) {
                    return false;
                }
                callee = name;
            }
            return false;
        }

        /** The lambda that stands for a method reference has the place of that reference. */
        private boolean isOfMethod(String type, String method) {
            return place.startsWith(type + (method.startsWith("lambda$$") ? "." : "." + method + "("));
        }

        /** The generated class of a method reference has hooks unless it calls its own host, as that of a lambda does. */
        private boolean isOfReference(String type, String callee) {
            String host = type.substring(0, Math.max(0, type.indexOf(DetsimHashes.LAMBDA)));
            return !callee.equals(host) && place.startsWith(host + ".");
        }
    }

    private static boolean isTrusted(String name) {
        if (isForOneThread(name) || has(THREAD_SAFE, name) || name.equals("java.lang.reflect.Method")
                || name.startsWith("jdk.internal.reflect.")) {
            return false;
        }
        return has(TRUSTED, name) || DetsimStartup.isNeverRewritten.test(name.replace('.', '/'));
    }
}
