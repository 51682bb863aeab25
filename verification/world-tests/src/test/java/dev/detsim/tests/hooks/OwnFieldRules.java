package dev.detsim.tests.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.agent.table.Member;
import dev.detsim.agent.table.Row;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.twin.Internals;
import java.lang.classfile.ClassFile;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Reads the field of each {@code own} rule in two worlds, and compares its value with the real one. {@link HookCoverageTest} runs this test. */
class OwnFieldRules {
    private static final String SAME = "same ";
    private static final String DIFFERENT = "different ";

    /** Uses another JVM, because the initializers fix settings that other tests choose. */
    @Test
    void aProcessStartsWithTheValuesOfARealJvm() throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), AnotherJvm.own("--add-opens")).toList();
        List<String> lines = AnotherJvm.run(options, OwnFieldRules.class, List.of()).succeeded();

        assertThat(lines.stream().filter(line -> line.startsWith(DIFFERENT)).toList()).isEmpty();
        assertThat(lines).filteredOn(line -> line.startsWith(SAME))
                .hasSameSizeAs(AgentFiles.read().rules(Row.Own.class));
    }

    public static void main(String[] args) throws Throwable {
        for (Row.Own rule : AgentFiles.read().rules(Row.Own.class)) {
            MethodHandle reader = reader(declared(rule.target()));
            Read first = inWorld(reader);
            Read second = inWorld(reader);
            String expected = expected(rule, reader);
            boolean isSame = first.equals(second) && first.value.equals(expected);
            System.out.println((isSame ? SAME : DIFFERENT) + rule.key() + " " + rule.hook().name() + ": " + first + ", "
                    + second + ", expected " + expected);
        }
        System.exit(0); // Some initializers start threads.
    }

    private static String expected(Row.Own rule, MethodHandle reader) throws Throwable {
        return switch (rule.hook().name()) {
            case "none" -> "null";
            case "noFlag" -> "false";
            case "noNumber" -> "0";
            default -> describe(switch (rule.key()) {
                // The JDK sets these two fields on first use.
                case "java/util/Locale.defaultDisplayLocale" -> Locale.getDefault(Locale.Category.DISPLAY);
                case "javax/net/ssl/SSLContext.defaultContext" -> SSLContext.getDefault();
                default -> reader.invoke();
            });
        };
    }

    /** The only rule for any owner is that for a field of {@code HttpClient}, which its subclasses inherit. */
    private static Member declared(Member field) {
        return new Member(field.owner().replace("*", "sun/net/www/http/HttpClient"), field.name(), field.descriptor());
    }

    private record Read(String value, long hash) {
    }

    private static Read inWorld(MethodHandle reader) {
        Object[] value = new Object[1];
        RunResult run = Worlds.run(RunOptions.of(1), _ -> value[0] = reader.invoke());
        return new Read(run.failure().map(Throwable::toString).orElseGet(() -> describe(value[0])), run.hash());
    }

    private static String describe(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String _, Integer _, Long _, Boolean _, Enum<?> _ -> value.toString();
            default -> value.getClass().isHidden() ? "a lambda" : value.getClass().getName();
        };
    }

    /** Defines a nestmate that reads the field. Reflection would bypass the rule, which rewrites instructions. */
    private static MethodHandle reader(Member field) throws ReflectiveOperationException {
        ClassDesc type = ClassDesc.ofDescriptor(field.descriptor());
        byte[] classFile = ClassFile.of().build(ClassDesc.ofInternalName(field.owner() + "$Reader"),
                reader -> reader.withMethodBody("read", MethodTypeDesc.of(type), ClassFile.ACC_STATIC, code -> code
                        .getstatic(ClassDesc.ofInternalName(field.owner()), field.name(), type)
                        .return_(TypeKind.from(type))));
        Class<?> owner = Class.forName(field.owner().replace('/', '.'), false, ClassLoader.getSystemClassLoader());
        MethodHandles.Lookup nestmate = Internals.lookup().in(owner).defineHiddenClass(classFile, true,
                MethodHandles.Lookup.ClassOption.NESTMATE);
        return nestmate.unreflect(nestmate.lookupClass().getDeclaredMethod("read"));
    }
}
