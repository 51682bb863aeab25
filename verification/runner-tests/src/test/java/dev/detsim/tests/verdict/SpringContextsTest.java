package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A class that breaks a bean fails a later class exactly if Spring gives both the same bean. */
@Tag("slow")
@SharesJvms
class SpringContextsTest {
    @TempDir
    Path home;

    @Configuration(proxyBeanMethods = false)
    static class Beans {
        @Bean
        AtomicBoolean isClosed() {
            return new AtomicBoolean();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class NoBeans {
    }

    interface WithBean {
        AtomicBoolean isClosed();
    }

    abstract static class Sample implements WithBean {
        @Autowired
        AtomicBoolean isClosed = new AtomicBoolean();

        @Override
        public AtomicBoolean isClosed() {
            return isClosed;
        }
    }

    interface Closing extends WithBean {
        @Test
        default void closes() {
            isClosed().set(true);
        }
    }

    interface Needing extends WithBean {
        @Test
        default void needsItOpen() {
            assertFalse(isClosed().get());
        }
    }

    @SpringJUnitConfig(Beans.class)
    static class Closes extends Sample implements Closing {
    }

    @SpringJUnitConfig(Beans.class)
    static class Needs extends Sample implements Needing {
    }

    abstract static class WithDefault extends Sample {
        @Configuration(proxyBeanMethods = false)
        static class Default extends Beans {
        }
    }

    @ExtendWith(SpringExtension.class)
    static final class ClosesDefault extends WithDefault implements Closing {
    }

    static final class NeedsDefault extends WithDefault implements Needing {
        @RegisterExtension
        static final SpringExtension SPRING = new SpringExtension();
    }

    static final class ClosesInNestedClass {
        @Nested
        @SpringJUnitConfig(Beans.class)
        final class Inner extends Sample implements Closing {
        }
    }

    @ExtendWith(SpringExtension.class)
    @ContextHierarchy({@ContextConfiguration(classes = Beans.class), @ContextConfiguration(classes = NoBeans.class)})
    static final class NeedsParent extends Sample implements Needing {
    }

    @DirtiesContext
    static final class ClosesAndDirties extends Closes {
    }

    @SpringJUnitConfig(Beans.class)
    @DirtiesContext(classMode = DirtiesContext.ClassMode.BEFORE_CLASS)
    static final class ClosesAFreshOne extends Sample {
        @Test
        void closesAgain() {
            assertFalse(isClosed.getAndSet(true));
        }
    }

    @ActiveProfiles("other")
    static final class NeedsOtherProfile extends Needs {
    }

    static final class ClosesAndFails extends Closes {
        @Test
        @Override
        @SuppressWarnings("JUnitMethodInvoked") // The override repeats the inherited test.
        public void closes() {
            super.closes();
        }

        @Test
        void fails() {
            fail("by itself");
        }
    }

    @SpringJUnitConfig(Beans.class)
    static final class Bystander extends Sample {
        @Test
        void looksOn() {
            assertFalse(isClosed().toString().isEmpty());
        }
    }

    static final class NeedsAndFails extends Needs {
        @Test
        @Override
        @SuppressWarnings("JUnitMethodInvoked") // The override repeats the inherited test.
        public void needsItOpen() {
            super.needsItOpen();
        }

        @Test
        void failsToo() {
            fail("by itself");
        }
    }

    private Build of(List<Class<?>> classes) {
        return Build.of(home, classes.stream().map(Class::getName).toList()).with("all=true", "seeds=1");
    }

    static Stream<List<Class<?>>> aBrokenBeanFailsTheLaterClassAndReplays() {
        return Stream.of(List.of(ClosesDefault.class, NeedsDefault.class),
                List.of(ClosesInNestedClass.class, Needs.class), List.of(Closes.class, NeedsParent.class));
    }

    @ParameterizedTest
    @MethodSource
    void aBrokenBeanFailsTheLaterClassAndReplays(List<Class<?>> classes) throws Exception {
        String after = "after=" + classes.getFirst().getName();
        var result = of(classes).run().expect("needsItOpen", FAILED);

        assertThat(result.disagreements("closes", PASSED)).isEmpty();
        assertThat(result.console()).contains("detsim." + after);
        of(List.of(classes.getLast())).with("seed=0", after).run().expect("needsItOpen", FAILED);
    }

    static Stream<List<Class<?>>> aClassWithAFreshBeanPasses() {
        return Stream.of(List.of(ClosesAndDirties.class, Needs.class), List.of(Closes.class, NeedsOtherProfile.class),
                List.of(Needs.class, Closes.class), List.of(Needs.class));
    }

    @ParameterizedTest
    @MethodSource
    void aClassWithAFreshBeanPasses(List<Class<?>> classes) throws Exception {
        of(classes).run().expect("needsItOpen", PASSED).expectStatus(0);
    }

    @Test
    void aClassWhoseContextWasReplacedIsNotBlamed() throws Exception {
        var result = of(List.of(Closes.class, ClosesAFreshOne.class, Needs.class)).run().expect("needsItOpen", FAILED);

        assertThat(result.console())
                .containsPattern(Pattern.quote("detsim.after=" + ClosesAFreshOne.class.getName()) + "[' ]");
    }

    /** A tag filter makes such a selection too. */
    @Test
    void selectedMethodsShareTheContextWithoutTheOthers() throws Exception {
        String closes = ClosesAndFails.class.getName() + "#closes";
        String needs = NeedsAndFails.class.getName() + "#needsItOpen";
        var result = Build.of(home, List.of(closes, needs)).with("all=true", "seeds=1").run()
                .expect("needsItOpen", FAILED);

        assertThat(result.console()).contains("detsim.after=" + closes).doesNotContain("by itself");
        Build.of(home, List.of(needs, closes)).with("all=true", "seeds=2").run().expect("needsItOpen", PASSED)
                .expect("closes", PASSED).expectStatus(0);
    }

    @Test
    void aFailingClassNeitherHidesALaterFailureNorFailsABystander() throws Exception {
        var result = of(List.of(ClosesAndFails.class, Bystander.class, Needs.class)).run().expect("fails", FAILED)
                .expect("needsItOpen", FAILED);

        assertThat(result.disagreements("looksOn", PASSED)).isEmpty();
    }
}
