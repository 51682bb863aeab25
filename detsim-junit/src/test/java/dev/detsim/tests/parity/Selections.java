package dev.detsim.tests.parity;

import static dev.detsim.tests.junit.Observed.note;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.parity.base.OtherPackage;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.IndicativeSentencesGeneration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Samples of the rules for finding, naming, tagging and skipping tests. Each public class is one sample. */
public final class Selections {
    private Selections() {
    }

    @Tag("composed")
    @Retention(RetentionPolicy.RUNTIME)
    @interface Composed {
    }

    @Tag("repeated")
    @Repeatable(Repeats.class)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Repeat {
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Repeats {
        Repeat[] value();
    }

    @Simulation
    @Tag("own-annotation")
    @Retention(RetentionPolicy.RUNTIME)
    @interface OwnTest {
    }

    @Tag("contract")
    interface Contract {
        @Simulation
        @Tag("default")
        default void fromInterface() {
            note("default method");
        }
    }

    @Composed
    @Tag("integration")
    abstract static class TaggedBase implements Contract {
        @Simulation
        void inherited() {
        }

        @Simulation
        @Tag("lost")
        void overridden() {
            note("the overridden test");
        }

        @Simulation
        void removed() {
            note("the removed test");
        }

        @Nested
        @Tag("inner")
        class Inner {
            @Simulation
            void nested() {
            }
        }
    }

    @Tag("db")
    @Repeat
    @Repeat
    public static class Tagged extends TaggedBase {
        @OwnTest
        @Override
        void overridden() {
            note("the overriding test");
        }

        @Override
        void removed() {
            note("no test");
        }
    }

    public static class Shadowing extends OtherPackage {
        @Simulation
        void test() {
            note("in the subclass");
        }
    }

    abstract static class Generic<T> {
        @Simulation
        public void throughABridge() {
            note("bridge");
        }
    }

    public static class Bridged extends Generic<String> {
    }

    abstract static class OneTest {
        @Simulation
        void the_test() {
            note("test");
        }
    }

    @net.jqwik.api.Disabled
    @net.jqwik.api.Tag("jqwik")
    public static class AnnotationsOfJqwik extends OneTest {
    }

    @Disabled("by the interface")
    interface Off {
    }

    public static class DisabledByInterface extends OneTest implements Off {
    }

    @Disabled("by the superclass")
    abstract static class OffBase extends OneTest {
    }

    public static class BelowDisabledClass extends OffBase {
    }

    @Disabled("outer")
    public static class DisabledOuterClass {
        @Nested
        class Inner {
            @Simulation
            @Disabled("inner")
            void test() {
            }
        }
    }

    @EnabledIfEnvironmentVariable(named = "PATH", matches = ".+")
    interface NeedsPath {
    }

    public static class EnabledByInterface extends OneTest implements NeedsPath {
    }

    @ExtendWith(Extensions.Never.class)
    abstract static class NeverBase extends OneTest {
    }

    public static class InheritedCondition extends NeverBase {
    }

    public static class RegisteredCondition extends OneTest {
        @RegisterExtension
        static final Extension CONDITION = new Extensions.Never();
    }

    @DisplayName("named by the interface")
    @DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
    interface Names {
    }

    public static class NamedByInterface extends OneTest implements Names {
    }

    @IndicativeSentencesGeneration(separator = " / ")
    public static class Sentences {
        @Nested
        @DisplayName("when empty")
        class Empty extends OneTest {
        }
    }

    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @TestClassOrder(ClassOrderer.OrderAnnotation.class)
    public static class Ordered {
        @Simulation
        @Order(2)
        void a() {
        }

        @Simulation
        @Order(1)
        void b() {
        }

        @Nested
        @Order(1)
        class First extends OneTest {
        }

        @Nested
        @Order(2)
        class Second extends OneTest {
        }
    }

    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    interface Arguments {
    }

    public static class ParameterizedByInterface implements Arguments {
        @Parameter
        int number;

        @Simulation
        void test() {
            Assertions.assertEquals(1, number);
        }
    }
}
