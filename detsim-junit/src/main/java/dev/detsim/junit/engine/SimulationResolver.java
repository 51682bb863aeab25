package dev.detsim.junit.engine;

import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.DiscoveryIssue;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.IterationSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.discovery.NestedClassSelector;
import org.junit.platform.engine.discovery.NestedMethodSelector;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.discovery.DiscoveryIssueReporter;
import org.junit.platform.engine.support.discovery.SelectorResolver;

/**
 * Turns what an IDE or a build tool selects into descriptors. A simulation that cannot be run gets a descriptor too, and fails when it
 * is executed: an error during discovery would stop every test of the module.
 */
final class SimulationResolver implements SelectorResolver {
    private final UniqueId engine;
    private final Predicate<String> names;
    private final DiscoveryIssueReporter issues;

    SimulationResolver(UniqueId engine, Predicate<String> names, DiscoveryIssueReporter issues) {
        this.engine = engine;
        this.names = names;
        this.issues = issues;
    }

    @Override
    public Resolution resolve(ClassSelector selector, Context context) {
        var type = selector.getJavaClass();
        if (!names.test(type.getName()) && !Simulations.isInner(type)) {
            return Resolution.unresolved();
        }
        Simulations.strays(type).forEach(this::warn);
        return Simulations.isIn(type) ? classResolution(type, context) : Resolution.unresolved();
    }

    /** An inner class cannot be run; it is resolved like any other class, so that its simulations fail. */
    @Override
    public Resolution resolve(NestedClassSelector selector, Context context) {
        return resolve(DiscoverySelectors.selectClass(selector.getNestedClass()), context);
    }

    @Override
    public Resolution resolve(MethodSelector selector, Context context) {
        return methodResolution(selector.getJavaClass(), selector.getJavaMethod(), context);
    }

    @Override
    public Resolution resolve(NestedMethodSelector selector, Context context) {
        return methodResolution(selector.getNestedClass(), selector.getMethod(), context);
    }

    /** Seeds are not iterations that can be selected: the simulation runs as a whole. */
    @Override
    public Resolution resolve(IterationSelector selector, Context context) {
        return context.resolve(selector.getParentSelector()).map(Match::exact).map(Resolution::match)
                .orElseGet(Resolution::unresolved);
    }

    @Override
    public Resolution resolve(UniqueIdSelector selector, Context context) {
        var id = selector.getUniqueId();
        return switch (id.getLastSegment().getType()) {
            case ClassDescriptor.SEGMENT -> classNamed(id)
                    .map(type -> resolve(DiscoverySelectors.selectClass(type), context))
                    .orElseGet(Resolution::unresolved);
            case SimulationDescriptor.SEGMENT -> classNamed(id.removeLastSegment()).flatMap(type -> method(type, id)
                    .map(method -> methodResolution(type, method, context))).orElseGet(Resolution::unresolved);
            default -> Resolution.unresolved();
        };
    }

    /** Every class is a child of the engine, also an inner class that is found through its outer class. */
    private Resolution classResolution(Class<?> type, Context context) {
        return context.addToParent(() -> DiscoverySelectors.selectUniqueId(engine),
                parent -> Optional.of(new ClassDescriptor(parent.getUniqueId(), type)))
                .map(descriptor -> Match.exact(descriptor, () -> members(type))).map(Resolution::match)
                .orElseGet(Resolution::unresolved);
    }

    private static Set<? extends DiscoverySelector> members(Class<?> type) {
        return Stream.<DiscoverySelector>concat(
                Simulations.all(type).map(method -> DiscoverySelectors.selectMethod(type, method)),
                Simulations.inner(type).map(DiscoverySelectors::selectClass))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void warn(Method stray) {
        issues.reportIssue(MethodRules.stray(stray).issue(DiscoveryIssue.Severity.WARNING));
    }

    private Resolution methodResolution(Class<?> type, Method method, Context context) {
        if (Simulations.isStray(method)) {
            warn(method);
        }
        if (Simulations.all(type).noneMatch(method::equals)) {
            return Resolution.unresolved();
        }
        return context.addToParent(() -> DiscoverySelectors.selectClass(type),
                parent -> Optional.of(new SimulationDescriptor(parent.getUniqueId(), type, method)))
                .map(descriptor -> Resolution.match(Match.exact(descriptor))).orElseGet(Resolution::unresolved);
    }

    private static Optional<Class<?>> classNamed(UniqueId id) {
        return ReflectionSupport.tryToLoadClass(id.getLastSegment().getValue()).toOptional();
    }

    private static Optional<Method> method(Class<?> type, UniqueId id) {
        return Simulations.all(type)
                .filter(method -> SimulationDescriptor.id(method).equals(id.getLastSegment().getValue())).findFirst();
    }
}
