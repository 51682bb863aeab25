package dev.detsim.tests.reflect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.TwinTest;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Supplier;

/** Names and texts of the JDK's own making, which libraries take apart. */
class ClassNameTwinsTest {
    private static final String OWN = "dev.detsim.tests.reflect.ClassNameTwinsTest";
    private static final String ADDRESS = "/0x[0-9a-f]{16}";

    @TwinTest(seeds = 2)
    void lambdasAreNamedAsTheJdkNamesThem() {
        Runnable lambda = () -> {
        };
        Runnable other = () -> List.of();
        Supplier<String> reference = this::toString;
        for (Object made : List.of(lambda, other, reference)) {
            assertThat(made.getClass().getName()).matches(OWN.replace(".", "\\.") + "\\$\\$Lambda" + ADDRESS);
            assertThat(made.getClass().getSimpleName()).matches("ClassNameTwinsTest\\$\\$Lambda" + ADDRESS);
            assertThat(made.toString()).isEqualTo(
                    made.getClass().getName() + "@" + Integer.toHexString(System.identityHashCode(made)));
        }
        assertThat(lambda.getClass().getName()).isNotEqualTo(other.getClass().getName());
    }

    @TwinTest(seeds = 2)
    void hiddenClassesToo() throws Exception {
        byte[] file;
        try (var in = Hidden.class.getResourceAsStream("ClassNameTwinsTest$Hidden.class")) {
            file = in.readAllBytes();
        }
        Class<?> hidden = MethodHandles.lookup().defineHiddenClass(file, false).lookupClass();
        assertThat(hidden.getName()).matches(OWN.replace(".", "\\.") + "\\$Hidden" + ADDRESS);
    }

    private static final class Hidden {
    }

    @TwinTest(seeds = 2)
    void proxiesHaveTheirPackageAndNumber() {
        Object open = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Runnable.class},
                (_, _, _) -> null);
        assertThat(open.getClass().getName()).matches("jdk\\.proxy\\d+\\.\\$Proxy\\d+");
    }

    @TwinTest(seeds = 2)
    void framesOfLambdasNameTheirMethod() {
        Supplier<StackTraceElement[]> lambda = () -> new Throwable().getStackTrace();
        StackTraceElement[] stack = lambda.get();
        assertThat(stack[0].toString())
                .matches("(app//)?" + OWN.replace(".", "\\.")
                        + "\\.lambda\\$framesOfLambdasNameTheirMethod\\$\\d+\\(ClassNameTwinsTest\\.java:\\d+\\)");
        assertThat(stack[1].getMethodName()).isEqualTo("framesOfLambdasNameTheirMethod");
    }
}
