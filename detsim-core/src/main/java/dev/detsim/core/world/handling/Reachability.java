package dev.detsim.core.world.handling;

import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;

/** Tells what the program can still reach through its fields. Use it in real mode. */
@SuppressWarnings("ReferenceEquality")
record Reachability(Threads threads) {
    /** Returns those of some resources that some objects lead to. */
    List<Resource> from(List<Object> roots, List<Resource> resources) {
        var found = new ArrayList<Resource>();
        roots.forEach(walkFor(resources, List.of(), found)::from);
        return found;
    }

    /** Returns whether some objects lead to one that matches. */
    boolean leadsTo(List<Object> roots, Predicate<Object> wanted) {
        var found = new ArrayList<Object>();
        var walk = new DetsimHeapWalk(object -> found.isEmpty() && !(wanted.test(object) && found.add(object)));
        roots.forEach(walk::from);
        return !found.isEmpty();
    }

    /**
     * Returns those of some resources that a caller can still close: what the held objects, the static fields and the live threads lead to,
     * but not through an object that is closed already. A thread does not keep itself or another thread in use.
     */
    List<Resource> byCallers(List<Object> held, List<Object> closed, List<Resource> resources) {
        var found = new ArrayList<Resource>();
        var walk = walkFor(resources, closed, found);
        held.forEach(walk::from);
        threads.list().stream().map(thread -> thread.process.statics()).distinct().forEach(walk::fromStatics);
        int withoutThreads = found.size();
        for (SimThread thread : threads.list()) {
            walk.from(thread.visible());
            walk.from(thread.vehicle());
        }
        found.subList(withoutThreads, found.size()).removeIf(resource -> resource.kind == Resource.Kind.THREAD);
        return found;
    }

    /** Returns those of some resources that the held objects and the static fields lead to, but not through a thread or a {@code DataSource}. */
    List<Resource> outsideOfPools(List<Object> held, List<Resource> resources) {
        var found = new ArrayList<Resource>();
        var walk = walkFor(resources, object -> object instanceof DataSource || object instanceof Thread, found);
        held.forEach(walk::from);
        threads.list().stream().map(thread -> thread.process.statics()).distinct().forEach(walk::fromStatics);
        return found;
    }

    private static DetsimHeapWalk walkFor(List<Resource> resources, List<Object> closed, List<Resource> found) {
        Map<Class<?>, List<Object>> barriers = new HashMap<>(); // never iterated
        closed.forEach(object -> barriers.computeIfAbsent(object.getClass(), _ -> new ArrayList<>()).add(object));
        return walkFor(resources,
                object -> barriers.getOrDefault(object.getClass(), List.of()).stream().anyMatch(each -> each == object),
                found);
    }

    private static DetsimHeapWalk walkFor(List<Resource> resources, Predicate<Object> isBarrier, List<Resource> found) {
        var left = new ArrayList<>(resources);
        var types = resources.stream().flatMap(Resource::types).distinct().toList();
        return new DetsimHeapWalk(object -> {
            if (left.isEmpty() || isBarrier.test(object)) {
                return false;
            }
            if (types.stream().anyMatch(type -> type.isInstance(object))) {
                left.removeIf(resource -> resource.isBehind(object) && found.add(resource));
            }
            return true;
        });
    }
}
