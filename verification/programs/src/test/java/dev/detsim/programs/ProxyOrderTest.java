package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import net.sf.cglib.core.ClassEmitter;
import net.sf.cglib.core.Constants;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.springframework.aop.framework.ProxyFactory;

/** Test classes with different Spring contexts create the same proxies in different orders, and all worlds share one class loader. */
class ProxyOrderTest {
    static class Orders {
    }

    static class Users {
    }

    private static List<String> initializersOfProxy(Object bean) {
        return Stream.of(new ProxyFactory(bean).getProxy().getClass().getDeclaredMethods()).map(Method::getName)
                .filter(name -> name.contains("STATICHOOK")).toList();
    }

    /** Generates a class without defining it, for which CGLIB would need access to {@code java.lang}. */
    private static byte[] classWithInitializer() {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        var emitter = new ClassEmitter(writer);
        emitter.begin_class(Constants.V1_8, Constants.ACC_PUBLIC, "Generated", null, null, null);
        emitter.getStaticHook();
        emitter.end_class();
        return writer.toByteArray();
    }

    @Test
    void aClassOfTheOriginalCglibDoesNotDependOnThoseBeforeIt() {
        assertThat(classWithInitializer()).isNotEqualTo(classWithInitializer());
        Simulator.seed(0).run(_ -> assertThat(classWithInitializer()).isEqualTo(classWithInitializer()));
    }

    @Test
    void aProxyClassDoesNotDependOnThoseBeforeIt() {
        Simulator.seed(0).run(_ -> assertThat(initializersOfProxy(new Orders())).isNotEmpty()
                .isEqualTo(initializersOfProxy(new Users())));
    }
}
