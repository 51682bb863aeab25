package dev.detsim.tests.rewriting;

import static dev.detsim.tests.rewriting.Generated.PUBLIC_STATIC;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.groups.Tuple;

/** Each scenario throws a {@code NullPointerException} whose message HotSpot derives from the bytecode. */
@SuppressWarnings({"NullAway", "UnusedVariable"}) // the fields are null on purpose
final class NullScenarios {
    private static final ClassDesc BARE = ClassDesc.of("nulls.Bare");
    private static final Generated WITHOUT_DEBUG_INFO = new Generated().with(BARE, 52,
            type -> Generated.constructor(type, CD_Object).withField("next", BARE, ACC_PUBLIC).withMethodBody("run",
                    MTD_void, PUBLIC_STATIC, code -> code.new_(BARE).dup().invokespecial(BARE, INIT_NAME, MTD_void)
                            .astore(1).aload(1).getfield(BARE, "next", BARE).getfield(BARE, "next", BARE).return_()));

    private static NullScenarios shared;
    private NullScenarios next;
    private volatile NullScenarios published;
    private String text;
    private String cache;
    private Integer boxed;
    private RuntimeException failure;
    private Map<String, String> map;
    private long[] numbers;
    private String[][] table = new String[2][2];
    private int row = 1;
    private byte column = 1;
    private long wide;

    private static final class Writer {
        Writer(NullScenarios target) {
            target.row = 2;
        }
    }

    int field() {
        return text.length();
    }

    int staticField() {
        return shared.row;
    }

    int chain() {
        next = new NullScenarios();
        next.next = new NullScenarios();
        return next.next.text.length();
    }

    int element() {
        return table[row][column].length();
    }

    long elementRead() {
        return numbers[row];
    }

    void elementWrite() {
        numbers[row] = wide;
    }

    int arrayLength() {
        return numbers.length;
    }

    Object arrayClone() {
        return numbers.clone();
    }

    void fieldWrite() {
        next.text = "text";
    }

    void wideFieldWrite() {
        next.wide = 1;
    }

    Object fieldWriteInConstructor() {
        return new Writer(next);
    }

    int volatileField() {
        return published.row;
    }

    void volatileFieldWrite() {
        next.published = this;
    }

    int callResult() {
        return nothing().length();
    }

    private String nothing() {
        return text;
    }

    void callWithManyArguments() {
        map.replace("key", "old", "new");
    }

    int local() {
        NullScenarios local = new NullScenarios();
        return local.next.row;
    }

    void localWithoutDebugInfo() throws Exception {
        WITHOUT_DEBUG_INFO.call(BARE, "run");
    }

    int lazyField() {
        if (cache == null) {
            cache = nothing();
        }
        return cache.length();
    }

    @SuppressWarnings("SynchronizeOnNonFinalField")
    void lock() {
        synchronized (next) {
            row++;
        }
    }

    void thrown() {
        throw failure;
    }

    int unboxing() {
        return boxed;
    }

    Object unboundReference() {
        return Arrays.asList((StringBuilder) null).stream().map(StringBuilder::reverse).toList();
    }

    Object inJdkCollection() {
        return new ArrayList<>(map == null ? null : List.of());
    }

    Object inJdkConcurrentMap() {
        return new ConcurrentHashMap<String, String>().get(text);
    }

    Object inLibrary() {
        return new Tuple((Object[]) null).toArray();
    }

    int inJdkVolatileField() throws IOException {
        InputStream stream = new FilterInputStream(null) {
        };
        return stream.read();
    }
}
