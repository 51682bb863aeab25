package dev.detsim.tests.statics;

import java.util.concurrent.Callable;

/** A class without nestmates whose initializer waits for an instance that calls a private static method. */
final class EarlyPrivateCall implements Callable<Object> {
    static final Object VALUE = EarlyUseTest.inAnotherThread(new EarlyPrivateCall());

    @Override
    public Object call() {
        return compute();
    }

    private static Object compute() {
        return "value";
    }
}
