package dev.detsim.junit.engine;

import java.lang.reflect.AnnotatedElement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.IterationSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.discovery.NestedClassSelector;
import org.junit.platform.engine.discovery.NestedMethodSelector;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.discovery.EngineDiscoveryRequestResolver;
import org.junit.platform.engine.support.discovery.SelectorResolver;

/**
 * Turns the selectors of an IDE or a build tool into descriptors. A simulation that is declared wrongly gets a descriptor too, and fails
 * when it is executed, because an error during discovery would stop every test of the module.
 */
final class SimulationResolver implements SelectorResolver {
    private final Predicate<String> classNames;
    private final Map<UniqueId, SimulationDescriptor> simulations = new HashMap<>();

    private SimulationResolver(Predicate<String> classNames) {
        this.classNames = classNames;
    }

    /** Adds the selected simulations to the engine's descriptor. */
    static void discover(EngineDiscoveryRequest request, TestDescriptor engine) {
        EngineDiscoveryRequestResolver.<TestDescriptor>builder()
                .addClassContainerSelectorResolver(type -> Simulations.areIn(TestClass.of(type)))
                .addSelectorResolver(context -> new SimulationResolver(context.getClassNameFilter()))
                .addTestDescriptorVisitor(context -> TestDescriptor::prune).build().resolve(request, engine);
        var selectors = engine.getDescendants().stream().filter(SimulationDescriptor.class::isInstance)
                .map(simulation -> ((SimulationDescriptor) simulation).test().selector()).toList();
        if (!selectors.isEmpty()) {
            var parameters = request.getConfigurationParameters();
            arrange(engine, engine, new JupiterTree(selectors, parameters), parameters);
        }
    }

    /** Moves the children of {@code from} to {@code to}, in Jupiter's order and with its names. A descriptor cannot be renamed. */
    private static void arrange(TestDescriptor from, TestDescriptor to, JupiterTree tree,
            ConfigurationParameters parameters) {
        for (var child : from.getChildren().stream().sorted(Comparator.comparingInt(one -> tree.position(path(one))))
                .toList()) {
            from.removeChild(child);
            var name = tree.name(path(child));
            var copy = child instanceof ClassDescriptor type ? new ClassDescriptor(to.getUniqueId(), type.owner(), name)
                    : ((SimulationDescriptor) child).configured(name, parameters);
            to.addChild(copy);
            arrange(child, copy, tree, parameters);
        }
    }

    private static List<AnnotatedElement> path(TestDescriptor descriptor) {
        return descriptor instanceof ClassDescriptor type ? type.owner().path()
                : ((SimulationDescriptor) descriptor).test().path();
    }

    @Override
    public Resolution resolve(ClassSelector selector, Context context) {
        var owner = TestClass.of(selector.getJavaClass());
        return owner.outer().isPresent() || classNames.test(selector.getClassName()) ? resolve(owner, context)
                : Resolution.unresolved();
    }

    @Override
    public Resolution resolve(NestedClassSelector selector, Context context) {
        return resolve(TestClass.of(selector.getEnclosingClasses()).inner(selector.getNestedClass()), context);
    }

    @Override
    public Resolution resolve(MethodSelector selector, Context context) {
        return resolve(test(selector), Set.of(), context);
    }

    @Override
    public Resolution resolve(NestedMethodSelector selector, Context context) {
        return resolve(test(selector), Set.of(), context);
    }

    /** Selects cases. Seeds are not iterations: a simulation without cases runs as a whole. */
    @Override
    public Resolution resolve(IterationSelector selector, Context context) {
        return resolve(test(selector.getParentSelector()),
                selector.getIterationIndices().stream().map(index -> index + 1).collect(Collectors.toSet()), context);
    }

    @Override
    public Resolution resolve(UniqueIdSelector selector, Context context) {
        var id = selector.getUniqueId();
        if (PlansDescriptor.isSelectedBy(id)) {
            return Resolution.match(Match.exact(PlansDescriptor.placeholder(id)));
        }
        var owner = TestClass.load(values(id, ClassDescriptor.SEGMENT).toList());
        var method = values(id, SimulationDescriptor.SEGMENT).findFirst();
        if (owner.isEmpty() || method.isEmpty()) {
            return owner.map(found -> resolve(found, context)).orElseGet(Resolution::unresolved);
        }
        var cases = values(id, SimulationDescriptor.CASE_SEGMENT).filter(value -> value.matches("#\\d{1,9}"))
                .map(value -> Integer.valueOf(value.substring(1))).collect(Collectors.toSet());
        return resolve(SimulatedTest.find(owner.get() + "#" + method.get()), cases, context);
    }

    /** Returns the values of one type of segment that follow the last engine, which is ours even inside a suite. */
    private static Stream<String> values(UniqueId id, String type) {
        var segments = id.getSegments();
        int engine = segments.stream().map(UniqueId.Segment::getType).toList().lastIndexOf("engine");
        return segments.stream().skip(engine + 1L).filter(segment -> segment.getType().equals(type))
                .map(UniqueId.Segment::getValue);
    }

    private static Optional<SimulatedTest> test(DiscoverySelector selector) {
        var test = selector instanceof MethodSelector method
                ? new SimulatedTest(TestClass.of(method.getJavaClass()), method.getJavaMethod())
                : selector instanceof NestedMethodSelector nested ? new SimulatedTest(
                        TestClass.of(nested.getEnclosingClasses()).inner(nested.getNestedClass()), nested.getMethod())
                        : null;
        return Optional.ofNullable(test)
                .filter(found -> found.isMeant() && Simulations.in(found.owner()).anyMatch(found::equals));
    }

    private Resolution resolve(TestClass owner, Context context) {
        if (!Simulations.areIn(owner)) {
            return Resolution.unresolved();
        }
        Function<TestDescriptor, Optional<TestDescriptor>> create =
                parent -> Optional.of(new ClassDescriptor(parent.getUniqueId(), owner, Optional.empty()));
        return owner.outer().map(outer -> context.addToParent(() -> selector(outer), create))
                .orElseGet(() -> context.addToParent(create))
                .map(descriptor -> Resolution
                        .match(Match.exact(descriptor, () -> members(owner, descriptor.getUniqueId()))))
                .orElseGet(Resolution::unresolved);
    }

    private Resolution resolve(Optional<SimulatedTest> found, Set<Integer> cases, Context context) {
        return found.flatMap(test -> context.addToParent(() -> selector(test.owner()), parent -> {
            var created = new SimulationDescriptor(parent.getUniqueId(), test);
            var descriptor = simulations.computeIfAbsent(created.getUniqueId(), id -> created);
            descriptor.select(cases);
            return Optional.of(descriptor);
        })).map(descriptor -> Resolution.match(cases.isEmpty() ? Match.exact(descriptor) : Match.partial(descriptor)))
                .orElseGet(Resolution::unresolved);
    }

    /** The method selector of a shadowed test would equal that of the test which shadows it. */
    private static Set<DiscoverySelector> members(TestClass owner, UniqueId id) {
        return Stream.concat(
                Simulations.in(owner).map(test -> test.isShadowed()
                        ? DiscoverySelectors.selectUniqueId(id.append(SimulationDescriptor.SEGMENT, test.signature()))
                        : test.selector()),
                Simulations.innerClasses(owner).map(SimulationResolver::selector))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static DiscoverySelector selector(TestClass owner) {
        return owner.outer()
                .<DiscoverySelector>map(outer -> DiscoverySelectors.selectNestedClass(outer.classes(), owner.type()))
                .orElseGet(() -> DiscoverySelectors.selectClass(owner.type()));
    }
}
