package dev.detsim.tests.rewriting;

import static dev.detsim.tests.rewriting.Generated.PUBLIC_STATIC;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_VOLATILE;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.core.run.RewriteGaps;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A method that would exceed 64 KB loses as little as possible, the rest of its class loses nothing, and the loss is reported. */
class LargeMethodsTest {
    private static final MethodTypeDesc INT = MethodTypeDesc.of(CD_int);
    private static final ClassDesc SYSTEM = ClassDesc.of("java.lang.System");

    @Tag("slow")
    @Test
    void staticFieldsStayPerProcess() {
        var name = ClassDesc.of("large.Statics");
        var classes = new Generated().with(name, 52, type -> type.withField("count", CD_int, ACC_STATIC)
                .withMethodBody(CLASS_INIT_NAME, MTD_void, ACC_STATIC, code -> count(code, name).return_())
                .withMethodBody("run", INT, PUBLIC_STATIC,
                        code -> count(code, name).getstatic(name, "count", CD_int).ireturn()));
        returnsInEveryWorld(classes, name, 16_000);
        assertThat(gaps(name)).satisfiesExactly(
                gap -> assertThat(gap).contains("Scheduling points are kept").endsWith(".<clinit>"),
                gap -> assertThat(gap).contains("Scheduling points are kept").endsWith(".run"),
                gap -> assertThat(gap).contains("(long method)").endsWith(".run"));
    }

    /** Other threads can use the fields of the other class while the initializer runs. */
    @Test
    void aLongInitializerThatWritesToAnotherClassIsReported() {
        var name = ClassDesc.of("large.Table");
        var other = ClassDesc.of("large.TableCounter");
        var classes = new Generated().with(other, 52, type -> type.withField("count", CD_int, PUBLIC_STATIC)).with(name,
                52,
                type -> type
                        .withMethodBody(CLASS_INIT_NAME, MTD_void, ACC_STATIC,
                                code -> repeat(code, 1_500, c -> c.iconst_1().putstatic(other, "count", CD_int))
                                        .return_())
                        .withMethodBody("run", INT, PUBLIC_STATIC,
                                code -> code.getstatic(other, "count", CD_int).ireturn()));
        returnsInEveryWorld(classes, name, 1);
        assertThat(gaps(name)).singleElement().asString().contains("(long method)").endsWith(".<clinit>");
    }

    private static CodeBuilder count(CodeBuilder code, ClassDesc owner) {
        return repeat(code, 8_000,
                c -> c.getstatic(owner, "count", CD_int).iconst_1().iadd().putstatic(owner, "count", CD_int));
    }

    /** As the factories of Caffeine 1.3 are written. */
    @Test
    void instantiatedClassesAreStillInitialised() {
        var name = ClassDesc.of("large.Factory");
        var made = ClassDesc.of("large.Product");
        var classes = new Generated()
                .with(made, 52, type -> Generated.constructor(type, CD_Object).withMethodBody(CLASS_INIT_NAME, MTD_void,
                        ACC_STATIC, code -> code.bipush(7).putstatic(name, "seen", CD_int).return_()))
                .with(name, 52, type -> type.withField("seen", CD_int, PUBLIC_STATIC).withMethodBody("run", INT,
                        PUBLIC_STATIC, code -> repeat(code, 5_900, c -> c.new_(made).dup().ldc("argument").pop()
                                .invokespecial(made, INIT_NAME, MTD_void).pop())
                                .getstatic(name, "seen", CD_int).ireturn()));
        returnsInEveryWorld(classes, name, 7);
    }

    /** The table of rewrites adds a call to each read of {@code System.out}. */
    @Test
    void growthByTheTable() {
        var name = ClassDesc.of("large.Printing");
        var classes = new Generated().with(name, 52, type -> type.withMethodBody("run", INT, PUBLIC_STATIC,
                code -> repeat(code, 16_000, c -> c.getstatic(SYSTEM, "out", ClassDesc.of("java.io.PrintStream")).pop())
                        .iconst_1().ireturn()));
        returnsInEveryWorld(classes, name, 1);
        assertThat(gaps(name)).anyMatch(gap -> gap.contains("Scheduling points are kept"));
    }

    @Test
    void aMethodAtTheLimitStillSeesTheSimulatedClock() {
        var name = ClassDesc.of("large.Full");
        var classes = new Generated().with(name, 52, type -> type.withField("count", CD_int, ACC_STATIC)
                .withMethodBody(CLASS_INIT_NAME, MTD_void, ACC_STATIC,
                        code -> repeat(code.iconst_1().putstatic(name, "count", CD_int), 65_530, CodeBuilder::nop)
                                .return_())
                .withMethodBody("run", MethodTypeDesc.of(CD_long), PUBLIC_STATIC,
                        code -> repeat(code, 65_526, CodeBuilder::nop).getstatic(name, "count", CD_int).i2l()
                                .invokestatic(SYSTEM, "nanoTime", MethodTypeDesc.of(CD_long)).lmul().lreturn()));
        Simulator.seed(1).run(_ -> {
            long before = System.nanoTime();
            assertThat((Long) classes.call(name, "run")).isBetween(before, System.nanoTime());
        });
        assertThat(gaps(name)).anyMatch(gap -> gap.contains("cannot grow at all") && gap.endsWith(".run"));
    }

    @Test
    void otherMethodsKeepTheirPoints() {
        var name = ClassDesc.of("large.Volatiles");
        var classes = new Generated().with(name, 52, type -> Generated.constructor(type, CD_Object)
                .withField("value", CD_int, ACC_VOLATILE).withField("count", CD_int, ACC_STATIC | ACC_VOLATILE)
                .withMethodBody("large", MTD_void, ACC_PUBLIC,
                        code -> repeat(code, 12_000, c -> c.aload(0).getfield(name, "value", CD_int).pop()).return_())
                .withMethodBody("next", INT, PUBLIC_STATIC, code -> code.getstatic(name, "count", CD_int).iconst_1()
                        .iadd().dup().putstatic(name, "count", CD_int).ireturn()));
        var failure = LongStream.range(0, 100).mapToObj(seed -> Simulator.seed(seed).result(_ -> {
            classes.call(name, "large");
            var other = new FutureTask<>(() -> classes.call(name, "next"));
            new Thread(other).start();
            assertThat(classes.call(name, "next")).as("lost update").isNotEqualTo(other.get());
        })).flatMap(result -> result.failure().stream()).findFirst();
        assertThat(failure).hasValueSatisfying(thrown -> assertThat(thrown).hasMessageContaining("lost update"));
        assertThat(gaps(name)).singleElement().asString().startsWith("no scheduling points in %s").endsWith(".large");
    }

    private static CodeBuilder repeat(CodeBuilder code, int times, Consumer<CodeBuilder> part) {
        for (int i = 0; i < times; i++) {
            part.accept(code);
        }
        return code;
    }

    private static void returnsInEveryWorld(Generated classes, ClassDesc name, int expected) {
        for (int seed = 0; seed < 2; seed++) {
            Simulator.seed(seed).run(_ -> assertThat(classes.call(name, "run")).isEqualTo(expected));
        }
    }

    private static List<String> gaps(ClassDesc name) {
        return RewriteGaps.all().stream().filter(gap -> gap.contains("\nlarge." + name.displayName())).toList();
    }
}
