package dev.detsim.junit.suite;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.junit.engine.DetsimEngine;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.host.WorldLauncher;
import dev.detsim.runner.search.OrderSearch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;

/**
 * Runs tests in a given order. A name is a class, or a class and a method as in {@code com.example.CacheTest#fills}. Consecutive
 * methods of a class share one run of that class.
 */
record TestSequence(List<String> names, ClassLoader loader, Map<String, String> parameters) {
    static final String LISTENERS = "testng.listeners";
    /** Found by the class initializer, which leaves no trace in the world that happens to run it. */
    private static final List<Class<?>> ENGINES = ServiceLoader.load(TestEngine.class).stream()
            .<Class<?>>map(ServiceLoader.Provider::type).filter(type -> type != DetsimEngine.class).toList();

    /** Returns the name of a test, or that of its class if the methods cannot run separately. */
    static String nameOf(Class<?> top, String id, Map<String, String> parameters) {
        String method = TestMethod.of(top, id).name();
        return method.equals("*") || TestTree.isInSuite(UniqueId.parse(id)) || Couplings.hasFixedOrder(top, parameters)
                ? top.getName()
                : top.getName() + "#" + method;
    }

    /** Runs all tests. {@code listeners} is told whether it supplies the listener of the last class. */
    void run(Function<Boolean, TestExecutionListener> listeners, Map<String, String> more) {
        for (int start = 0, end = 0; start < names.size(); start = end) {
            while (end < names.size()
                    && OrderSearch.classOf(names.get(end)).equals(OrderSearch.classOf(names.get(start)))) {
                end++;
            }
            run(names.subList(start, end), listeners.apply(end == names.size()), more);
        }
    }

    private void run(List<String> ofClass, TestExecutionListener listener, Map<String, String> more) {
        Class<?> type = load(OrderSearch.classOf(ofClass.getFirst()));
        List<String> methods =
                ofClass.stream().filter(name -> name.contains("#")).map(name -> name.split("#", 2)[1]).toList();
        var settings = new HashMap<>(more);
        if (!methods.isEmpty()) {
            settings.put("junit.jupiter.testmethod.order.default", ListedMethodOrder.class.getName());
            settings.put(ListedMethodOrder.METHODS, String.join("\n", methods));
            if (Requirements.hasClass("org.testng.TestNG")) {
                System.setProperty(ListedMethodOrder.METHODS, String.join("\n", methods));
                String own = parameters.containsKey(LISTENERS) ? parameters.get(LISTENERS) + "," : "";
                settings.put(LISTENERS, own + "dev.detsim.junit.suite.TestNgOrder");
            }
        }
        var unseen = new TreeSet<>(methods);
        PostDiscoveryFilter filter = test -> {
            if (!test.getChildren().isEmpty() || test.isRoot()) {
                if (!methods.isEmpty() && test.getUniqueId().getLastSegment().getType().equals("runner")) {
                    VintageOrder.apply(test, methods);
                }
                return FilterResult.included("a container");
            }
            String method = TestMethod.of(type, test.getUniqueId().toString()).name();
            unseen.remove(method);
            return FilterResult.includedIf(!SuiteBody.isSimulation(test)
                    && (ofClass.contains(type.getName()) || methods.contains(method)));
        };
        for (Class<?> engine : ENGINES) {
            try (var session = WorldLauncher.openSession(TestUnit.create(engine))) {
                var plan = session.getLauncher()
                        .discover(WorldLauncher.request(List.of(selectClass(type)), filter, parameters, settings));
                if (plan.getRoots().stream().anyMatch(root -> !plan.getChildren(root).isEmpty())) {
                    session.getLauncher().execute(plan, WorldLauncher.listeners(listener, parameters));
                }
            }
        }
        if (!unseen.isEmpty()) {
            throw new IllegalArgumentException("detsim.after names " + unseen + " of [" + type.getName()
                    + "]: expected test methods of that class");
        }
    }

    private Class<?> load(String name) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("detsim.after names [" + name
                    + "]: expected a test class with its package, as in com.example.CacheTest#fills", e);
        }
    }
}
