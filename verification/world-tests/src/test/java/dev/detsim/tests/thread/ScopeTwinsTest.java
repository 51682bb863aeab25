package dev.detsim.tests.thread;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** {@code StructuredTaskScope} with platform threads. A preview of JDK 25, so that it is called by reflection. */
class ScopeTwinsTest {
    private static final String SCOPE = "java.util.concurrent.StructuredTaskScope";
    private static final ScopedValue<String> VALUE = ScopedValue.newInstance();

    @TwinTest
    void aScopeWaitsForItsThreadsAndHandsValuesOn(Seen seen) throws Exception {
        ScopedValue.where(VALUE, "inherited").call(() -> {
            try (AutoCloseable scope = open(Thread.ofPlatform().factory())) {
                Object task = call(SCOPE, scope, "fork", Callable.class, (Callable<String>) () -> {
                    Thread.sleep(20);
                    return VALUE.get() + " " + Thread.currentThread().isVirtual();
                });
                call(SCOPE, scope, "join", null, null);
                seen.answer(call(SCOPE + "$Subtask", task, "get", null, null));
            }
            return null;
        });
    }

    private static AutoCloseable open(ThreadFactory threads) throws ReflectiveOperationException {
        Class<?> joiners = Class.forName(SCOPE + "$Joiner");
        Object joiner = joiners.getMethod("awaitAllSuccessfulOrThrow").invoke(null);
        UnaryOperator<Object> configuration = c -> call(SCOPE + "$Configuration", c, "withThreadFactory",
                ThreadFactory.class, threads);
        return (AutoCloseable) Class.forName(SCOPE)
                .getMethod("open", joiners, configurationType()).invoke(null, joiner, configuration);
    }

    /** The parameter's type has changed between previews. */
    private static Class<?> configurationType() throws ReflectiveOperationException {
        for (Method m : Class.forName(SCOPE).getMethods()) {
            if (m.getName().equals("open") && m.getParameterCount() == 2) {
                return m.getParameterTypes()[1];
            }
        }
        return Function.class;
    }

    private static Object call(String type, Object target, String method, Class<?> parameter, Object argument) {
        try {
            return parameter == null ? Class.forName(type).getMethod(method).invoke(target)
                    : Class.forName(type).getMethod(method, parameter).invoke(target, argument);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
