package dev.detsim.tests.rewriting;

import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Method references through which the race detector follows calls. A scenario shows what it has observed by throwing it. */
final class ReferenceScenarios {
    @SuppressWarnings("serial") // the default serialVersionUID is under test
    private static final class Serial implements Serializable {
        Function<Object, String> printer() {
            return Objects::toString;
        }
    }

    private static final class Other {
        static void showStack() {
            show(StackWalker.getInstance().walk(frames -> frames.limit(3).map(String::valueOf).toList()));
        }

        static void accept(Object value) {
            show(value);
        }
    }

    private static void show(Object observed) {
        throw new IllegalStateException(String.valueOf(observed));
    }

    void framesInJdk() {
        Supplier<Object> empty = Optional.empty()::orElseThrow;
        show(empty.get());
    }

    void framesInProgram() {
        Consumer<Object> other = Other::accept;
        other.accept("value");
    }

    void stackWalker() {
        Runnable other = Other::showStack;
        other.run();
    }

    void callerSensitiveMethod() {
        Supplier<MethodHandles.Lookup> lookup = MethodHandles::lookup;
        show(lookup.get().lookupClass().isHidden());
    }

    void nameAndHashOfLambda() {
        Function<Object, String> printer = new Serial().printer();
        show(printer.getClass().getName() + " " + printer.hashCode());
    }

    void reflection() {
        show(Stream.of(Serial.class.getDeclaredMethods()).toList() + " "
                + ObjectStreamClass.lookup(Serial.class).getSerialVersionUID());
    }

    void schedulingPoints() throws InterruptedException {
        IntConsumer set = new BitSet()::set;
        ObjIntConsumer<int[]> fill = Arrays::fill;
        Consumer<Throwable> suppress = new Exception()::addSuppressed;
        Runnable work = () -> {
            for (int i = 0; i < 20; i++) {
                set.accept(i);
                fill.accept(new int[1], i);
                suppress.accept(new Exception());
            }
        };
        Thread other = Thread.ofPlatform().start(work);
        work.run();
        other.join();
    }
}
