package dev.detsim.programs.replay;

import java.beans.Introspector;
import java.io.ByteArrayOutputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.management.StandardMBean;
import jdk.jfr.Event;
import jdk.jfr.EventType;
import jdk.jfr.FlightRecorder;
import org.mockito.Mockito;

/**
 * Initializers that pass an uninitialized class to a facility which inspects it once in a JVM. The libraries' own initializers rarely do that.
 * Each inspected class reads the clock when it is initialized, so a run shows whether and when that has happened.
 */
@SuppressWarnings("SameNameButDifferent")
final class OneTimeWork {
    private OneTimeWork() {
    }

    /** Returns the names of the classes to initialize. */
    static List<String> classes() {
        return Stream.of(OneTimeWork.class.getDeclaredClasses()).map(Class::getName).sorted().toList();
    }

    private static AtomicInteger tick() {
        return new AtomicInteger((int) System.nanoTime());
    }

    private static Object call(Callable<?> work) {
        try {
            return work.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static class RecorderEvent {
        static final Object RESULT = List.of(FlightRecorder.isAvailable(), new Outer());

        static class Outer extends Event {
            static final Object STATE = new Inner();
        }

        static class Inner extends Event {
            static final Object STATE = tick();
        }
    }

    static class RecorderEventType {
        static final Object RESULT = EventType.getEventType(Target.class);

        static class Target extends Event {
            static final Object STATE = tick();
        }
    }

    /** Mockito attaches its agent on first use, and waits for a real process to do so. */
    static class Mock {
        static final Object RESULT = Mockito.mock(Target.class);

        static class Target {
            static final Object STATE = tick();
        }
    }

    static class MockOfInterface {
        static final Object RESULT = Mockito.mock(Target.class).value();

        interface Target {
            Object STATE = tick();

            default int value() {
                return 0;
            }
        }
    }

    static class DynamicProxy {
        static final Object RESULT =
                Proxy.newProxyInstance(Target.class.getClassLoader(), new Class<?>[] {Target.class}, (_, _, _) -> 0);

        interface Target {
            Object STATE = tick();

            default int value() {
                return 0;
            }
        }
    }

    static class HandleProxy {
        static final Object RESULT =
                MethodHandleProxies.asInterfaceInstance(Target.class, MethodHandles.zero(int.class)).value();

        public interface Target {
            Object STATE = tick();

            int value();
        }
    }

    static class Lambda {
        static final Target RESULT = () -> {};

        interface Target extends Runnable {
            Object STATE = tick();

            default int value() {
                return 0;
            }
        }
    }

    static class FieldHandle {
        static final Object RESULT =
                call(() -> MethodHandles.lookup().findStaticVarHandle(Target.class, "STATE", Object.class).get());

        static class Target {
            static final Object STATE = tick();
        }
    }

    static class Serialization {
        static final Object RESULT = call(() -> {
            var bytes = new ByteArrayOutputStream();
            new ObjectOutputStream(bytes).writeObject(List.of(new Target[0], Value.class));
            return bytes;
        });

        static class Target implements Serializable {
            static final Object STATE = tick();
            private static final long serialVersionUID = 1;
        }

        record Value(int number) implements Serializable {
            static final Object STATE = tick();
        }
    }

    static class EnumConstants {
        static final Object RESULT = EnumSet.allOf(Target.class);

        enum Target {
            ONE;

            static final Object STATE = tick();
        }
    }

    static class PatternSwitch {
        static final Object RESULT = match(Thread.State.NEW) + match(Target.ONE);

        enum Target {
            ONE;

            static final Object STATE = tick();
        }

        static int match(Object value) {
            return switch (value) {
                case Target.ONE -> 1;
                default -> 0;
            };
        }
    }

    @AnnotationValue.Marker
    static class AnnotationValue {
        static final Object RESULT = List.of(AnnotationValue.class.getAnnotations()).toString();

        @Retention(RetentionPolicy.RUNTIME)
        @interface Marker {
            Object STATE = tick();

            Target value() default Target.ONE;
        }

        enum Target {
            ONE;

            static final Object STATE = tick();
        }
    }

    static class Bean {
        static final Object RESULT = call(() -> Introspector.getBeanInfo(Target.class));

        public static class Target {
            static final Object STATE = tick();
        }
    }

    static class ManagementBean {
        static final Object RESULT = new StandardMBean(() -> Target.ONE, TargetMXBean.class, true);

        public interface TargetMXBean {
            Target getTarget();
        }

        public enum Target {
            ONE;

            static final Object STATE = tick();
        }
    }
}
