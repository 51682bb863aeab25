package dev.detsim.tests.rewriting;

import static dev.detsim.tests.rewriting.Generated.PUBLIC_STATIC;
import static java.lang.constant.ConstantDescs.CD_CallSite;
import static java.lang.constant.ConstantDescs.CD_Object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.detsim.Node;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.lang.invoke.SwitchPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Each process links an {@code invokedynamic} instruction for itself, as a JVM of its own would. Groovy calls all methods in this way. */
class CallSitesTest {
    private static final ClassDesc CALLER = ClassDesc.of("sites.Caller");
    private static final MethodTypeDesc RETURNS_OBJECT = MethodTypeDesc.of(CD_Object);

    @Test
    void aRunDoesNotSeeWhatOtherRunsOrThePlainJvmHaveLinked() throws Exception {
        var caller = callerOf("counter");
        SimBody body = _ -> assertThat(List.of(call(caller), call(caller))).containsExactly(1, 2);

        long first = Simulator.seed(0).run(body).hash();
        assertThat(call(caller)).isEqualTo(1);

        assertThat(Simulator.seed(0).run(body).hash()).isEqualTo(first);
        assertThat(call(caller)).isEqualTo(2);
    }

    @Test
    void eachNodeHasItsOwnCallSite() {
        var caller = callerOf("counter");
        var seen = new ArrayList<Object>();

        Simulator.seed(0).run(sim -> {
            for (Node node : sim.nodes("n", 2)) {
                node.main(() -> seen.add(List.of(call(caller), call(caller)))).start();
            }
            Thread.sleep(Duration.ofSeconds(10));
        });

        assertThat(seen).containsExactly(List.of(1, 2), List.of(1, 2));
    }

    @TwinTest(seeds = 2)
    void aCallSiteFollowsItsTargetAndItsSwitchPoint() throws Exception {
        var caller = callerOf("itself");
        var site = (MutableCallSite) call(caller);
        var switchPoint = new SwitchPoint();

        site.setTarget(switchPoint.guardWithTest(MethodHandles.constant(Object.class, "valid"),
                MethodHandles.constant(Object.class, "invalid")));
        assertThat(call(caller)).isEqualTo("valid");

        SwitchPoint.invalidateAll(new SwitchPoint[] {switchPoint});
        assertThat(call(caller)).isEqualTo("invalid");
    }

    @TwinTest(seeds = 2)
    void theBootstrapMethodGetsTheCallerAndItsArguments() throws Exception {
        assertThat(call(callerOf("describe"))).isEqualTo("sites.Caller true call []");
        assertThat(call(callerOf("describe", "a"))).isEqualTo("sites.Caller true call [a]");
        assertThat(call(callerOf("describe", 1, 2L, CD_Object)))
                .isEqualTo("sites.Caller true call [1, 2, class java.lang.Object]");
    }

    @TwinTest(seeds = 2)
    void aFailedInstructionIsNotLinkedAgain() {
        var caller = callerOf("fail");
        int before = Bootstraps.FAILURES.get();

        for (int i = 0; i < 2; i++) {
            assertThat(catchThrowable(() -> call(caller))).hasCauseInstanceOf(BootstrapMethodError.class);
        }

        assertThat(Bootstraps.FAILURES).hasValue(before + 1);
    }

    @TwinTest(seeds = 3)
    void threadsThatLinkAtOnceShareOneCallSite() throws Exception {
        var caller = callerOf("inPairs");
        caller.loadClass("sites.Caller");
        var other = new FutureTask<>(() -> call(caller));
        new Thread(other).start();

        assertThat(List.of(call(caller), other.get())).containsExactlyInAnyOrder(1, 2);
    }

    /** Returns the loader of a class with one instruction that the named method of {@link Bootstraps} links. */
    private static Generated callerOf(String bootstrap, ConstantDesc... arguments) {
        var method = ConstantDescs.ofCallsiteBootstrap(ClassDesc.of(Bootstraps.class.getName()), bootstrap, CD_CallSite,
                CD_Object.arrayType());
        return new Generated().with(CALLER, ClassFile.JAVA_17_VERSION,
                type -> type.withMethodBody("call", RETURNS_OBJECT, PUBLIC_STATIC, code -> code
                        .invokedynamic(DynamicCallSiteDesc.of(method, "call", RETURNS_OBJECT, arguments)).areturn()));
    }

    private static Object call(Generated caller) throws Exception {
        return caller.call(CALLER, "call");
    }

    /** The bootstrap methods. */
    public static final class Bootstraps {
        static final AtomicInteger FAILURES = new AtomicInteger();
        private static final CyclicBarrier PAIR = new CyclicBarrier(2);

        private Bootstraps() {
        }

        /** Links to a new counter. */
        public static CallSite counter(Lookup caller, String name, MethodType type, Object... arguments)
                throws ReflectiveOperationException {
            return new ConstantCallSite(
                    caller.bind(new AtomicInteger(), "incrementAndGet", MethodType.methodType(int.class)).asType(type));
        }

        /** Links to a new counter once a second thread is linking too. */
        public static CallSite inPairs(Lookup caller, String name, MethodType type, Object... arguments)
                throws Exception {
            PAIR.await();
            return counter(caller, name, type);
        }

        /** Links to a mutable call site that returns itself. */
        public static CallSite itself(Lookup caller, String name, MethodType type, Object... arguments) {
            var site = new MutableCallSite(type);
            site.setTarget(MethodHandles.constant(Object.class, site));
            return site;
        }

        /** Links to a text that shows the arguments. */
        public static CallSite describe(Lookup caller, String name, MethodType type, Object... arguments) {
            return new ConstantCallSite(MethodHandles.constant(Object.class, caller.lookupClass().getName() + " "
                    + caller.hasFullPrivilegeAccess() + " " + name + " " + List.of(arguments)));
        }

        /** Always fails. */
        public static CallSite fail(Lookup caller, String name, MethodType type, Object... arguments) {
            throw new IllegalStateException("failure " + FAILURES.incrementAndGet());
        }
    }
}
