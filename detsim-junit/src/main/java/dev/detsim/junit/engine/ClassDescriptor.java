package dev.detsim.junit.engine;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;

/** A class with simulations. */
final class ClassDescriptor extends AbstractTestDescriptor {
    static final String SEGMENT = "class";

    private final TestClass owner;

    ClassDescriptor(UniqueId parent, TestClass owner, Optional<String> name) {
        super(parent.append(SEGMENT, owner.type().getName()),
                name.or(() -> Jupiter.displayName(owner.type())).orElse(owner.type().getSimpleName()),
                ClassSource.from(owner.type()));
        this.owner = owner;
    }

    TestClass owner() {
        return owner;
    }

    @Override
    public Type getType() {
        return Type.CONTAINER;
    }

    @Override
    public Set<TestTag> getTags() {
        return Stream.of(Jupiter.JUPITER_API, Jupiter.JQWIK_API).flatMap(api -> Jupiter.tags(owner.path(), api))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public String getLegacyReportingName() {
        return owner.type().getName();
    }
}
