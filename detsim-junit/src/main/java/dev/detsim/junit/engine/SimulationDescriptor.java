package dev.detsim.junit.engine;

import dev.detsim.runner.jvm.launch.TestHost;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** One simulation. It is a single test whatever the number of its seeds, or a container if it has several cases. */
final class SimulationDescriptor extends AbstractTestDescriptor {
    static final String SEGMENT = "method";
    static final String CASE_SEGMENT = "invocation";

    private final SimulatedTest test;
    private final boolean hasCases;
    private final boolean mayIgnoreDisabled;
    private final Set<Integer> selectedCases = new HashSet<>();
    private boolean areAllSelected;

    SimulationDescriptor(UniqueId parent, SimulatedTest test) {
        this(parent.append(SEGMENT, test.signature()), test,
                Jupiter.displayName(test.method()).orElseGet(() -> shortName(test)), false);
    }

    private SimulationDescriptor(UniqueId id, SimulatedTest test, String name, boolean mayIgnoreDisabled) {
        super(id, name, MethodSource.from(test.owner().type(), test.method()));
        this.test = test;
        this.hasCases = test.hasCases();
        this.mayIgnoreDisabled = mayIgnoreDisabled;
    }

    /** Returns a copy with the name that Jupiter has given to the test, under these parameters. */
    SimulationDescriptor configured(Optional<String> name, ConfigurationParameters parameters) {
        var copy = new SimulationDescriptor(getUniqueId(), test, name.orElse(getDisplayName()),
                !test.isProperty() && Jupiter.mayIgnoreDisabled(parameters));
        copy.areAllSelected = areAllSelected;
        copy.selectedCases.addAll(selectedCases);
        return copy;
    }

    SimulatedTest test() {
        return test;
    }

    /** Adds the cases with these numbers to those that run; all cases if there is no number. */
    void select(Set<Integer> numbers) {
        areAllSelected |= numbers.isEmpty();
        selectedCases.addAll(numbers);
    }

    /** Returns the selected ones of all cases. Throws if a selected number is not among them, because nothing would be tested. */
    List<TestHost.Case> selected(List<TestHost.Case> all) {
        var missing = new TreeSet<>(selectedCases);
        all.forEach(one -> missing.remove(one.number()));
        if (!all.isEmpty() && !missing.isEmpty()) {
            throw new IllegalArgumentException("%s has no invocation %s: expected a number from 1 to %d"
                    .formatted(getDisplayName(), missing, all.get(all.size() - 1).number()));
        }
        return all.stream().filter(one -> areAllSelected || selectedCases.contains(one.number())).toList();
    }

    /** Adds the test for one case. */
    TestDescriptor add(TestHost.Case one) {
        var child = new Invocation(this, one);
        addChild(child);
        return child;
    }

    /** Returns the reason why it is disabled; empty if it is not. */
    Optional<String> disabled() {
        return mayIgnoreDisabled ? Optional.empty()
                : test.path().stream().flatMap(element -> Jupiter.disabled(element, api()).stream()).findFirst();
    }

    /** Jupiter and jqwik each ignore the other's annotations. */
    private String api() {
        return test.isProperty() ? Jupiter.JQWIK_API : Jupiter.JUPITER_API;
    }

    @Override
    public Type getType() {
        return hasCases ? Type.CONTAINER : Type.TEST;
    }

    @Override
    public boolean mayRegisterTests() {
        return hasCases;
    }

    @Override
    public Set<TestTag> getTags() {
        return Jupiter.tags(test.path(), api()).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public String getLegacyReportingName() {
        return shortName(test);
    }

    private static String shortName(SimulatedTest test) {
        return SimulatedTest.signature(test.method(), Class::getSimpleName);
    }

    private static final class Invocation extends AbstractTestDescriptor {
        private final SimulationDescriptor method;
        private final int number;

        Invocation(SimulationDescriptor method, TestHost.Case one) {
            super(method.getUniqueId().append(CASE_SEGMENT, "#" + one.number()), one.name(),
                    method.getSource().orElseThrow());
            this.method = method;
            this.number = one.number();
        }

        @Override
        public Type getType() {
            return Type.TEST;
        }

        @Override
        public Set<TestTag> getTags() {
            return method.getTags();
        }

        @Override
        public String getLegacyReportingName() {
            return method.getLegacyReportingName() + "[" + number + "]";
        }
    }
}
