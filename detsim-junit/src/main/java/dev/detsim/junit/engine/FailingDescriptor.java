package dev.detsim.junit.engine;

import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** A test that stands for an error. Its name is the message, because every build tool prints the names of failed tests. */
public final class FailingDescriptor extends AbstractTestDescriptor {
    /** Creates a child for the descriptor of the engine. */
    public FailingDescriptor(TestDescriptor engine, String message) {
        super(engine.getUniqueId().append("refused", message), message, MethodSource.from("detsim", "replay"));
    }

    @Override
    public Type getType() {
        return Type.TEST;
    }
}
