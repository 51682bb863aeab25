package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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

    @Test
    void aProxyClassDoesNotDependOnThoseBeforeIt() {
        Simulator.seed(0).run(_ -> assertThat(initializersOfProxy(new Orders())).isNotEmpty()
                .isEqualTo(initializersOfProxy(new Users())));
    }
}
