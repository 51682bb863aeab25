package dev.detsim.core.process;

import java.io.File;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The first values of the static fields of the JDK in a new process: those of a JVM that was just started. */
final class FirstValues {
    private static final int FIRST_NUMBER = 1;
    private final SimProcess process;
    private final Settings settings;

    FirstValues(SimProcess process, Settings settings) {
        this.process = process;
        this.settings = settings;
    }

    private Object specialOf(String field) throws Exception {
        return switch (field) {
            case "java/lang/System.in" -> InputStream.nullInputStream();
            case "java/lang/System.props" -> settings.properties();
            case "java/lang/ProcessEnvironment.theUnmodifiableEnvironment" -> settings.environment();
            case "java/lang/ProcessEnvironment.theCaseInsensitiveEnvironment" -> {
                Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                all.putAll(settings.environment());
                yield all;
            }
            // The JVM sets these two to null when it begins to shut down, and simulations may still run then.
            case "java/lang/ApplicationShutdownHooks.hooks" -> new IdentityHashMap<>();
            case "java/io/DeleteOnExitHook.files" -> new LinkedHashSet<>();
            case "java/io/File$TempDirectory.TMPDIR" -> new File(settings.temporaryDirectory());
            case "java/nio/file/TempFileHelper.tmpdir" -> Path.of(settings.temporaryDirectory());
            case "java/lang/ProcessHandleImpl.current" -> SimProcess.handleOf(process.pid());
            case "java/util/Locale.defaultLocale", "java/util/Locale.defaultDisplayLocale",
                    "java/util/Locale.defaultFormatLocale" ->
                locale();
            case "jdk/internal/misc/InnocuousThread.threadNumber",
                    "jdk/internal/net/http/common/SSLFlowDelegate.scount" ->
                new AtomicInteger(FIRST_NUMBER);
            case "sun/net/www/protocol/http/AuthCacheImpl.caches" -> Collections.synchronizedMap(new WeakHashMap<>());
            case "javax/net/ssl/SSLContext.defaultContext" -> orNull(() -> SSLContext.getInstance("Default"));
            case "java/net/InetAddress.PREFER_IPV4_STACK_VALUE" -> Boolean.getBoolean("java.net.preferIPv4Stack");
            case "java/util/logging/LogManager.manager" -> Jdk.call("java.util.logging.LogManager", "initLogManager");
            case "java/util/logging/Logger.global" -> Jdk.make("java.util.logging.Logger", "global");
            case "sun/nio/ch/SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder.defaultExecutor" ->
                Executors.newCachedThreadPool(fileThreads());
            case "sun/nio/ch/ThreadPool$DefaultThreadPoolHolder.defaultThreadPool" ->
                Jdk.call("sun.nio.ch.ThreadPool", "createDefault");
            default -> throw new IllegalArgumentException("detsim has no initial value for this field");
        };
    }

    /** If the field stays null, the JDK tries again itself, and fails as it does on a real JVM. */
    private static @Nullable Object orNull(Callable<Object> value) throws Exception {
        try {
            return value.call();
        } catch (NoSuchAlgorithmException unusableKeyStore) {
            return null;
        }
    }

    /** Returns the factory that the process has configured for asynchronous channels, or else one for daemon threads. */
    private static ThreadFactory fileThreads() {
        return System.getProperty("java.nio.channels.DefaultThreadPool.threadFactory") == null ? FirstValues::daemon
                : (ThreadFactory) Jdk.call("sun.nio.ch.ThreadPool", "getDefaultThreadPoolThreadFactory");
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    /** As {@code Locale.initDefault} does, from the properties of the process. */
    private static Locale locale() {
        Properties p = System.getProperties();
        return new Locale.Builder().setLanguage(p.getProperty("user.language", "en"))
                .setScript(p.getProperty("user.script", "")).setRegion(p.getProperty("user.country", ""))
                .setVariant(p.getProperty("user.variant", "")).build();
    }

    Object of(String field, Object real, int begin) {
        return switch (begin) {
            case DetsimProcess.SAME -> real;
            case DetsimProcess.NONE -> null;
            case DetsimProcess.NO_FLAG -> false;
            case DetsimProcess.NO_NUMBER -> 0;
            case DetsimProcess.COPY -> Jdk.copy(real);
            case DetsimProcess.NEW -> real == null ? null : Jdk.make(real.getClass().getName());
            default -> special(field);
        };
    }

    private Object special(String field) {
        try {
            return specialOf(field);
        } catch (Exception e) {
            throw new IllegalStateException("cannot initialize the static field [" + field + "] for a new process", e);
        }
    }
}
