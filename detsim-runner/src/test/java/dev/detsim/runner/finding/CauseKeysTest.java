package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.ThreadStack;
import dev.detsim.runner.common.exchange.CommonCause;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which failures have the same cause. Frames are written innermost first, and the classes in the package {@code t} are test code. */
class CauseKeysTest {
    private static final CauseKeys KEYS = new CauseKeys(name -> name.startsWith("t."));
    private static final String LIBRARY = "l.Reader.read:1 l.Writer.make:2 l.Writer.all:3 l.Cache.find:4 l.Cache.get:5";

    private static List<StackTraceElement> frames(String text) {
        return Stream.of(text.split(" ")).map(frame -> frame.split("\\.(?=\\w+:)|:"))
                .map(parts -> new StackTraceElement(parts[0], parts[1], "A.java", Integer.parseInt(parts[2]))).toList();
    }

    private static <T extends Throwable> T at(T thrown, String frames) {
        thrown.setStackTrace(frames(frames).toArray(StackTraceElement[]::new));
        return thrown;
    }

    private static CommonCause exception(String message, String frames) {
        return KEYS.ofException(at(new IllegalStateException(message), frames)).orElseThrow();
    }

    private static CommonCause race(String late, String early) {
        return KEYS.ofRace(stack(early), stack(late)).orElseThrow();
    }

    private static ThreadStack stack(String frames) {
        return new ThreadStack("test", "main", 1, Optional.of("write state"), frames(frames));
    }

    @Test
    void anExceptionIsTheSameWhoeverCallsOrWrapsIt() {
        var root = at(new IllegalStateException("too new"), LIBRARY + " l.Spy.of:9 t.Helper.spy:3 t.B.b:2");
        assertThat(KEYS.ofException(at(new ExecutionException("of B", root), "t.B.b:2")))
                .contains(exception("too new", LIBRARY + " t.A.a:1"));
        assertThat(exception("x", "p.Db.open:1 p.App.start:2 t.A.a:1"))
                .isEqualTo(exception("x", "p.Db.open:1 p.App.start:2 t.B.b:7"));
    }

    @Test
    void exceptionsDifferByMessagePlaceAndCaller() {
        assertThat(Stream.of(exception("x", "p.Check.that:1 p.Cart.add:2 t.A.a:1"),
                exception("y", "p.Check.that:1 p.Cart.add:2 t.A.a:1"),
                exception("x", "p.Check.that:9 p.Cart.add:2 t.A.a:1"),
                exception("x", "p.Check.that:1 p.Bill.pay:2 t.A.a:1")).map(CommonCause::key)).doesNotHaveDuplicates();
    }

    @Test
    void aCheckThatThrowsAnExceptionDoesNotJoinItsCallers() {
        for (String check : List.of("t.Helper.check:1", "java.util.Optional.get:1 t.Helper.only:2", "p.Check.that:1")) {
            assertThat(exception("x", check + " t.A.a:1").key()).isNotEqualTo(exception("x", check + " t.B.b:1").key());
        }
    }

    @Test
    void assertionsAndTimeoutsHaveNoCause() {
        assertThat(List.of(new AssertionError("x"), new TimeoutException(), new SocketTimeoutException("x")))
                .allMatch(thrown -> KEYS.ofException(at(thrown, LIBRARY + " t.A.a:1")).isEmpty());
    }

    @Test
    void aMissingMethodIsOneCauseForAllCallers() {
        assertThat(KEYS.ofException(at(new NoSuchMethodError("l.Old.run()"), "t.A.a:1"))).isPresent()
                .isEqualTo(KEYS.ofException(at(new NoSuchMethodError("l.Old.run()"), "p.App.start:4 t.B.b:1")))
                .isNotEqualTo(KEYS.ofException(at(new NoSuchMethodError("l.Old.stop()"), "t.A.a:1")));
    }

    @Test
    void aClassThatCannotBeInitializedIsOneCauseAndAnotherClassIsNot() {
        String stack = "p.Config.read:1 p.Config.load:2 t.A.a:1";
        assertThat(laterUse(": no file", stack)).isEqualTo(exception("no file", stack));
        assertThat(laterUse("", stack)).isEqualTo(exception("", stack))
                .isNotEqualTo(laterUse("", "p.Pool.open:1 p.Pool.start:2 t.B.b:1"));
    }

    /** Returns the cause of what the JVM throws for a class whose initializer has failed before. */
    private static CommonCause laterUse(String message, String frames) {
        var first = new ExceptionInInitializerError(
                "Exception java.lang.IllegalStateException" + message + " [in thread \"main\"]");
        return KEYS.ofException(new NoClassDefFoundError("Could not initialize class").initCause(at(first, frames)))
                .orElseThrow();
    }

    @Test
    void aRaceIsTheSameWhicheverTestRunsIntoIt() {
        assertThat(race("p.State.set:1 p.App.init:2", "p.State.get:5 p.App.flag:3 t.A.a:1"))
                .isEqualTo(race("p.State.set:1 p.App.init:2", "p.State.get:5 p.App.text:8 t.B.b:1"));
        assertThat(race("p.Desk.take:2 t.A.a:1", "p.Desk.take:1 t.A.a:2"))
                .isEqualTo(race("p.Desk.take:2 t.B.b:1", "p.Desk.take:2 t.B.b:2"));
        assertThat(race("p.Box.set:1 p.Shop.pay:8 t.A.a:1", "p.Box.get:5 p.Shop.pay:7 t.A.a:1"))
                .isEqualTo(race("p.Box.set:1 p.Shop.pay:8 t.B.b:1", "p.Box.set:1 p.Shop.pay:8 t.B.b:1"));
    }

    @Test
    void racesThroughOneSharedClassDifferByTheirCallers() {
        assertThat(Stream.of(race("p.Box.set:1 p.Cart.add:2 t.A.a:1", "p.Box.get:5"),
                race("p.Box.set:1 p.Bill.pay:2 t.A.a:1", "p.Box.get:5"),
                race("p.Box.set:1 p.Bill.pay:2 t.A.a:1", "p.Box.clear:7"), race("p.Box.set:1 t.A.a:1", "p.Box.get:5"),
                race("p.Box.set:1 t.B.b:1", "p.Box.get:5"), race("p.Box.add:2 p.Cart.add:2", "p.Box.add:1"),
                race("p.Box.add:2 p.Bill.pay:2", "p.Box.add:1"),
                race("p.Box.set:1 p.Cart.add:2 p.Loop.run:3", "p.Box.get:5 p.Bill.pay:2 p.Loop.run:3"),
                race("p.Box.set:1 p.Cart.add:2 p.Loop.run:3", "p.Box.clear:7 p.Bill.pay:2 p.Loop.run:3"))
                .map(CommonCause::key)).doesNotHaveDuplicates();
    }

    @Test
    void aRaceOutsideTheProgramHasNoCause() {
        assertThat(KEYS.ofRace(stack("t.A.a:1"), stack("java.util.concurrent.FutureTask.run:1"))).isEmpty();
    }

    @Test
    void testCodeIsWhatLiesBesideTheTestClass() {
        var isTestCode = TestCode.of(CauseKeysTest.class);
        assertThat(isTestCode)
                .accepts(FailureIdentityTest.class.getName(), "dev.detsim.runner.output.table.ClosingTableTest")
                .rejects(CauseKeys.class.getName(), Test.class.getName(), "no.Such");
    }
}
