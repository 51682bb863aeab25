package dev.detsim.junit.suite;

import java.util.Set;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;

/** Takes the place of a test or container that an engine has discovered, and describes itself in the same way. */
abstract class ReplacingDescriptor extends AbstractTestDescriptor {
    final TestDescriptor found;

    ReplacingDescriptor(TestDescriptor found) {
        super(found.getUniqueId(), found.getDisplayName(), found.getSource().orElse(null));
        this.found = found;
    }

    @Override
    public TestDescriptor.Type getType() {
        return found.getType();
    }

    @Override
    public Set<TestTag> getTags() {
        return found.getTags();
    }

    @Override
    public String getLegacyReportingName() {
        return found.getLegacyReportingName();
    }
}
