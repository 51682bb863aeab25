package dev.detsim.junit.suite;

import dev.detsim.EscapeError;
import dev.detsim.core.build.PerBuild;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.host.ForeignClasses;
import dev.detsim.runner.run.Refusals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * Runs the classes that Quarkus loads. To load a {@code @QuarkusTest}, Quarkus builds the application and creates class loaders for it. That
 * happens once in each JVM, outside the worlds. Each world then starts and stops the application, with static fields of its own. The
 * rules in {@code quarkus.txt} let the worlds share the class loaders.
 */
final class QuarkusTests {
    private static final String INTERCEPTOR = "io.quarkus.test.junit.launcher.CustomLauncherInterceptor";
    private static final String FACADE = "io.quarkus.test.junit.classloading.FacadeClassLoader";
    private static final boolean HAS_QUARKUS = Requirements.hasClass(FACADE);
    private static final ClassLoader CLASS_PATH = QuarkusTests.class.getClassLoader();
    /** Quarkus 3.33 and the later versions of Quarkus 3. */
    private static final Pattern SUPPORTED = Pattern.compile("3\\.(3[3-9]|[4-9]\\d)\\..*");
    /** The test classes by name, as Quarkus has loaded them. It takes most classes from the class path. Never iterated. */
    private static final Map<String, Class<?>> LOADED = PerBuild.map();

    private QuarkusTests() {
    }

    /** Loads test classes as Quarkus does during discovery, which a forked JVM has not had. Call it outside a world. */
    static synchronized void load(List<String> names) {
        if (HAS_QUARKUS) {
            names.forEach(name -> LOADED.computeIfAbsent(name, QuarkusTests::loadByFacade));
        }
    }

    /** The interceptor makes the JVM's one facade the context class loader. That facade remembers the applications that it has built. */
    private static Class<?> loadByFacade(String name) {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(CLASS_PATH);
        try {
            if (ReflectionSupport
                    .newInstance(CLASS_PATH.loadClass(INTERCEPTOR)) instanceof LauncherDiscoveryListener interceptor) {
                interceptor.launcherDiscoveryStarted(LauncherDiscoveryRequestBuilder.request().build());
            }
            return thread.getContextClassLoader().loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Quarkus cannot load the test class [" + name + "]", e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns a test class as Quarkus has {@linkplain #load loaded} it. */
    static Class<?> loaded(Class<?> type) {
        return LOADED.getOrDefault(type.getName(), type);
    }

    /** Gives the calling world the static state that the build of these classes has left outside, or refuses their version of Quarkus. */
    static void prepareProcess(List<String> names) {
        built(names).stream().map(Class::getClassLoader).distinct().forEach(QuarkusTests::initializeConfig);
    }

    private static void initializeConfig(ClassLoader application) {
        String version = Objects.toString(application.getClass().getPackage().getImplementationVersion(),
                "of an unknown version");
        var initializer = ReflectionSupport.tryToLoadClass(FACADE, CLASS_PATH).toOptional()
                .flatMap(facade -> ReflectionSupport.findMethod(facade, "initialiseTestConfig", ClassLoader.class))
                .filter(_ -> SUPPORTED.matcher(version).matches())
                .orElseThrow(() -> new EscapeError("Quarkus " + version, "use Quarkus 3.33"));
        ReflectionSupport.invokeMethod(initializer, null, application);
    }

    /** Runs code that launches the classes with these names. */
    static void launch(List<String> names, Runnable launch) {
        var built = built(names);
        if (built.isEmpty()) {
            launch.run();
        } else {
            ForeignClasses.use(CLASS_PATH, built, launch);
        }
    }

    private static List<Class<?>> built(List<String> names) {
        return names.stream().<Class<?>>map(LOADED::get).filter(type -> type != null && Refusals.isBuiltByQuarkus(type))
                .toList();
    }
}
