package dev.detsim.junit.extension;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.support.store.NamespacedHierarchicalStore;

/**
 * Finds the resources that outlive a test class of Jupiter: those in its root store, and in the stores of the launcher above that. No API lists
 * the content of a store. The private fields that this class reads are the same in the versions 5.10 to 6.1.
 */
final class SharedResources {
    private SharedResources() {
    }

    /** Returns whether JUnit will close a resource after this class and its siblings. A store that cannot be read may have one. */
    static boolean exist(ExtensionContext context) {
        try {
            var root = context.getRoot();
            var store = field(root.getStore(ExtensionContext.Namespace.GLOBAL), "valuesStore");
            boolean isInSuite = root.getUniqueId().contains("/"); // That root store ends with the suite.
            return store == null || hasResource(isInSuite ? field(store, "parentStore") : store);
        } catch (Exception | AssertionError | LinkageError unreadable) {
            return true; // A store also throws again whatever the creator of a value has thrown.
        }
    }

    @SuppressWarnings("unchecked") // each key has a namespace of its store
    private static boolean hasResource(@Nullable Object store) throws ReflectiveOperationException {
        if (store == null) {
            return false;
        }
        for (Object key : ((Map<?, ?>) Objects.requireNonNull(field(store, "storedValues"))).keySet()) {
            if (isResource(((NamespacedHierarchicalStore<Object>) store).get(
                    Objects.requireNonNull(field(key, "namespace")), Objects.requireNonNull(field(key, "key"))))) {
                return true;
            }
        }
        return hasResource(field(store, "parentStore"));
    }

    /** The resources of JUnit and Quarkus only stop their own threads and the application, and check nothing. */
    @SuppressWarnings("deprecation") // JUnit 5.10 to 5.12 close only a CloseableResource
    private static boolean isResource(@Nullable Object value) {
        return (value instanceof AutoCloseable || value instanceof ExtensionContext.Store.CloseableResource)
                && Stream.of("org.junit.", "io.quarkus.").noneMatch(value.getClass().getName()::startsWith);
    }

    private static @Nullable Object field(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
