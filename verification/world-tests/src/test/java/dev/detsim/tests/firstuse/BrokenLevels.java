package dev.detsim.tests.firstuse;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.jspecify.annotations.NullMarked;

/** Annotations with an enum whose initializer fails. They are not members of a test class, where JUnit's discovery would parse them. */
@NullMarked
final class BrokenLevels {
    private BrokenLevels() {
    }

    enum Broken {
        ONLY;

        static {
            var _ = Integer.parseInt("broken");
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Level {
        Broken value();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Level(Broken.ONLY)
    @interface First {
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Level(Broken.ONLY)
    @interface Second {
    }
}
