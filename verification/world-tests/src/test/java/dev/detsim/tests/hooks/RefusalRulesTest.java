package dev.detsim.tests.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.agent.table.Member;
import dev.detsim.agent.table.Row;
import dev.detsim.tests.twin.Internals;
import java.io.IOException;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls the target of each {@code refuse} rule in a world. The refusal precedes the target's code, so the arguments can be null and zero. */
class RefusalRulesTest {
    static List<Row.Refusal> rules() throws IOException {
        return AgentFiles.read().rules(Row.Refusal.class);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void failsTheRunAndNamesTheCall(Row.Refusal rule) {
        RunResult result = Simulator.seed(1).result(_ -> call(rule.target()));

        assertThat(result.failure().orElseThrow()).isInstanceOf(EscapeError.class).hasMessageStartingWith(rule.call())
                .hasMessageContaining("Instead, ");
    }

    private static void call(Member target) throws Throwable {
        MethodHandle handle = find(target);
        List<Object> arguments = new ArrayList<>();
        for (Class<?> parameter : handle.type().parameterList()) {
            arguments.add(MethodHandles.zero(parameter).invoke());
        }
        handle.asFixedArity().invokeWithArguments(arguments);
    }

    private static MethodHandle find(Member target) throws Throwable {
        Class<?> owner = Class.forName(target.owner().replace('/', '.'));
        Class<?>[] parameters = MethodType.fromMethodDescriptorString(target.descriptor(), null).parameterArray();
        if (target.isConstructor()) {
            return Internals.lookup().unreflectConstructor(owner.getDeclaredConstructor(parameters));
        }
        Method method = owner.getDeclaredMethod(target.name(), parameters);
        MethodHandle handle = Internals.lookup().unreflect(method);
        return Modifier.isStatic(method.getModifiers()) ? handle : handle.bindTo(instanceOf(owner));
    }

    private static Object instanceOf(Class<?> type) throws Throwable {
        String unsafe = "jdk.internal.misc.Unsafe";
        return Linker.class.isAssignableFrom(type) ? Linker.nativeLinker()
                : Internals.call(unsafe, "allocateInstance", Internals.call(unsafe, "getUnsafe"), type);
    }
}
