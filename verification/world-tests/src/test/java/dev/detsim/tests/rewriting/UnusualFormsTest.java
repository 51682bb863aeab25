package dev.detsim.tests.rewriting;

import static dev.detsim.tests.rewriting.Generated.PUBLIC_STATIC;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.TwinTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Calls and locks that the agent rewrites behave as on a plain JVM, in every form that the JVM accepts. */
class UnusualFormsTest {
    private static final ClassDesc FORM = ClassDesc.of("forms.Form");
    private static final ClassDesc PARENT = ClassDesc.of("forms.Parent");
    private static final ClassDesc COMPARABLE = ClassDesc.of("java.lang.Comparable");
    private static final MethodTypeDesc INT = MethodTypeDesc.of(CD_int);

    private static final class Gate {
        private boolean isOpen;

        synchronized void open() {
            isOpen = true;
            super.notify();
            super.notifyAll();
        }

        synchronized boolean pass() throws InterruptedException {
            for (int i = 0; i < 2; i++) {
                super.wait(1);
                super.wait(0, 1);
            }
            while (!isOpen) {
                super.wait();
            }
            return isOpen;
        }
    }

    private static final class Worker extends Thread {
        static synchronized boolean holdsOwnClass() {
            return holdsLock(Worker.class);
        }
    }

    @TwinTest(seeds = 3)
    void waitAndNotifyBySuper() throws Exception {
        var gate = new Gate();
        new Thread(gate::open).start();
        assertThat(gate.pass()).isTrue();
    }

    @TwinTest(seeds = 1)
    void staticMethodsOfThreadByTheNameOfASubclass() {
        Supplier<Thread> current = Worker::currentThread;
        assertThat(current.get()).isSameAs(Thread.currentThread());
        assertThat(Worker.holdsOwnClass()).isTrue();
    }

    @TwinTest(seeds = 1)
    void serializedMethodReferences() throws Exception {
        var object = new Object();
        assertThat(copy((ToIntFunction<Object> & Serializable) Object::hashCode).applyAsInt(object))
                .isEqualTo(object.hashCode());
        assertThat(copy((ToIntFunction<String> & Serializable) String::hashCode).applyAsInt("a")).isEqualTo(97);
        assertThat(copy((IntSupplier & Serializable) "b"::hashCode).getAsInt()).isEqualTo(98);
        long before = System.currentTimeMillis();
        assertThat(copy((LongSupplier & Serializable) System::currentTimeMillis).getAsLong())
                .isBetween(before, System.currentTimeMillis());
    }

    @SuppressWarnings("unchecked")
    private static <T> T copy(T value) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return (T) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    /** The lock is a constant, which each process replaces by a lock of its own. */
    @TwinTest(seeds = 1)
    void notifyByTheNameOfAnInterface() throws Exception {
        assertThat(run(52, code -> code.ldc("lock").dup().astore(1).monitorenter().ldc("lock")
                .invokeinterface(COMPARABLE, "notifyAll", MTD_void).aload(1).monitorexit().iconst_1())).isEqualTo(1);
    }

    /** As Kotlin and javac 1.3 write it. */
    @TwinTest(seeds = 1)
    void lockThatIsLoadedFromAVariable() throws Exception {
        assertThat(run(52, code -> code.ldc("lock").astore(1).aload(1).monitorenter().aload(1)
                .invokevirtual(CD_Object, "notify", MTD_void).aload(1).monitorexit().aload(1)
                .invokevirtual(CD_String, "length", INT))).isEqualTo(4);
    }

    @TwinTest(seeds = 1)
    void lockThatIsInNoVariable() throws Exception {
        assertThat(run(46, code -> code.ldc("lock").monitorenter().ldc("lock")
                .invokevirtual(CD_Object, "notify", MTD_void).ldc("lock").monitorexit().iconst_1())).isEqualTo(1);
    }

    @TwinTest(seeds = 1)
    void methodHandleConstantKeepsItsType() throws Exception {
        assertThat(run(52, code -> code.ldc(MethodHandleDesc.ofMethod(Kind.VIRTUAL, CD_String, "hashCode", INT))
                .ldc("a").invokevirtual(CD_MethodHandle, "invokeExact", MethodTypeDesc.of(CD_int, CD_String))))
                .isEqualTo(97);
    }

    /** The superclass got its method after the subclass was compiled. */
    @TwinTest(seeds = 1)
    void superCallThatNamesObjectReachesAnOverride() throws Exception {
        assertThat(run(52, code -> code.aload(0).invokespecial(CD_Object, "hashCode", INT))).isEqualTo(42);
    }

    /** As Scala 2.10 writes it. */
    @TwinTest(seeds = 1)
    void handlerThatIsAlsoReachedWithoutAnException() throws Exception {
        assertThat(run(52, code -> {
            var start = code.newBoundLabel();
            code.ldc("a");
            var handler = code.newBoundLabel();
            code.exceptionCatchAll(start, handler, handler).invokevirtual(CD_Object, "hashCode", INT);
        })).isEqualTo(97);
    }

    /** Runs code that leaves an int on the stack, in a synchronized method of a class whose superclass overrides hashCode. */
    private static Object run(int version, Consumer<CodeBuilder> body) throws Exception {
        return new Generated()
                .with(PARENT, 52, type -> Generated.constructor(type, CD_Object).withMethodBody("hashCode", INT,
                        ACC_PUBLIC, code -> code.bipush(42).ireturn()))
                .with(FORM, version, type -> Generated.constructor(type, PARENT).withMethodBody("run", INT,
                        ACC_PUBLIC | ACC_SYNCHRONIZED, body.andThen(CodeBuilder::ireturn)))
                .call(FORM, "run");
    }

    @TwinTest(seeds = 1)
    void fieldOfAnInterfaceThatTheCallerCannotName() throws Exception {
        var hidden = ClassDesc.of("other.Constants");
        var visible = ClassDesc.of("other.Visible");
        var classes = new Generated().with(hidden, 52, type -> OldClassFilesTest.anInterface(type, hidden, 0))
                .with(visible, 52, type -> type.withInterfaceSymbols(hidden))
                .with(FORM, 52, type -> type.withMethodBody("run", MethodTypeDesc.of(CD_Object), PUBLIC_STATIC,
                        code -> code.getstatic(visible, "LIST", OldClassFilesTest.LIST).areturn()));
        assertThat(classes.call(FORM, "run")).hasToString("[]");
    }
}
