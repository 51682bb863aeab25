package dev.detsim.junit.suite;

import dev.detsim.junit.extension.WorldExtension;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.engine.execution.JupiterEngineExecutionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.hierarchical.ExclusiveResource;
import org.junit.platform.engine.support.hierarchical.Node;

/**
 * A test or container of Jupiter's tree that has run in worlds, or will. Jupiter executes it like any other of its own: what that
 * does is told by the verdict, or is the original, if the class cannot run in a world.
 */
final class SuiteNode extends ReplacingDescriptor implements Node<JupiterEngineExecutionContext> {
    private final ClassRun run;
    /** The context that was prepared after the simulation. JUnit does not learn of it if {@link #before} throws. */
    private Optional<JupiterEngineExecutionContext> prepared = Optional.empty();

    SuiteNode(TestDescriptor found, ClassRun run) {
        super(found);
        this.run = run;
    }

    /** One that takes the place of what Jupiter has found, with all that is in it. */
    static SuiteNode of(TestDescriptor found, ClassRun run) {
        var node = new SuiteNode(found, run);
        if (!isTemplate(found)) {
            found.getChildren().forEach(child -> node.addChild(of(child, run)));
        }
        return node;
    }

    /** Whether its tests are known only when it runs. */
    private static boolean isTemplate(TestDescriptor found) {
        return found.getUniqueId().getLastSegment().getType().endsWith("class-template");
    }

    /** Whether its children came to be while it ran. */
    boolean hasDynamic() {
        return getChildren().stream().anyMatch(child -> ((SuiteNode) child).found instanceof DynamicNode);
    }

    /** The test or container with this id, wherever it is in the tree. */
    TestDescriptor found(String id) {
        TestDescriptor top = this;
        while (top.getParent().isPresent()) {
            top = top.getParent().get();
        }
        return top.findByUniqueId(UniqueId.parse(id)).orElseThrow();
    }

    boolean isTop() {
        return getParent().filter(TestDescriptor::isRoot).isPresent();
    }

    @SuppressWarnings("unchecked")
    private Node<JupiterEngineExecutionContext> node() {
        return run.isReal() ? (Node<JupiterEngineExecutionContext>) found : new ToldNode(this, run);
    }

    @Override
    public boolean mayRegisterTests() {
        return found.mayRegisterTests() || isTemplate(found);
    }

    /** For a class that turns out to run as ever, beside others that do. */
    @Override
    public Set<ExclusiveResource> getExclusiveResources() {
        return found instanceof Node<?> node ? node.getExclusiveResources() : Set.of();
    }

    /** Seeds run in parallel, and classes one after the other. */
    @Override
    public ExecutionMode getExecutionMode() {
        return ExecutionMode.SAME_THREAD;
    }

    @Override
    public JupiterEngineExecutionContext prepare(JupiterEngineExecutionContext context) throws Exception {
        if (isTop() && mayBeSkipped(context)) {
            run.run(this);
        }
        return run.hasRun() ? node().prepare(context) : context;
    }

    /** Whether there is a condition on the class, so that it is known only afterwards if it has begun. */
    private boolean mayBeSkipped(JupiterEngineExecutionContext context) {
        var type = ClassRun.type(this);
        var fields = ReflectionSupport.findFields(type, ModifierSupport::isStatic, HierarchyTraversalMode.TOP_DOWN);
        var declared = Stream.<AnnotatedElement>concat(Stream.of(type), fields.stream())
                .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream())
                .flatMap(extended -> Stream.of(extended.value()));
        var registered = fields.stream().filter(field -> AnnotationSupport.isAnnotated(field, RegisterExtension.class))
                .map(Field::getType);
        var detected = context.getExtensionRegistry().stream(ExecutionCondition.class).map(Object::getClass)
                .filter(one -> one != WorldExtension.class && !one.getName().startsWith("org.junit.jupiter.engine."));
        return AnnotationSupport.isAnnotated(type, Disabled.class)
                || Stream.<Stream<? extends Class<?>>>of(declared, registered, detected).flatMap(types -> types)
                        .anyMatch(one -> ExecutionCondition.class.isAssignableFrom(one)
                                || one.isAssignableFrom(Extension.class));
    }

    @Override
    public SkipResult shouldBeSkipped(JupiterEngineExecutionContext context) throws Exception {
        return run.hasRun() ? node().shouldBeSkipped(context) : SkipResult.doNotSkip();
    }

    /** The class runs now, so that listeners measure how long it takes, unless they must not hear that it begins. */
    @Override
    public JupiterEngineExecutionContext before(JupiterEngineExecutionContext context) throws Exception {
        if (run.hasRun()) {
            return node().before(context);
        }
        run.run(this);
        prepared = Optional.of(node().prepare(context));
        var started = node().before(prepared.get());
        prepared = Optional.empty();
        return started;
    }

    @Override
    public JupiterEngineExecutionContext execute(JupiterEngineExecutionContext context, DynamicTestExecutor executor)
            throws Exception {
        return node().execute(context, executor);
    }

    @Override
    public void after(JupiterEngineExecutionContext context) throws Exception {
        node().after(prepared.orElse(context));
    }

    @Override
    public void cleanUp(JupiterEngineExecutionContext context) throws Exception {
        node().cleanUp(prepared.orElse(context));
    }

    @Override
    public void nodeSkipped(JupiterEngineExecutionContext context, TestDescriptor test, SkipResult result) {
        node().nodeSkipped(context, found, result);
    }

    @Override
    public void nodeFinished(JupiterEngineExecutionContext context, TestDescriptor test, TestExecutionResult result) {
        node().nodeFinished(context, found, result);
    }
}
