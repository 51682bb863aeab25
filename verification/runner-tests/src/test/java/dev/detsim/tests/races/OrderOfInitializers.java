package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static dev.detsim.tests.races.Pairs.inTurn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.tests.races.Pairs.Work;
import java.lang.invoke.MethodHandles;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** JLS 12.4.2: a class initialiser happens before every use of its class, whatever memory it writes. */
class OrderOfInitializers {
    private static final class Registry {
        static final Map<String, String> ALL = new HashMap<>();

        static int add() {
            ALL.put("plugin", "here");
            return 1;
        }
    }

    static class Plugin {
        static final int COUNT = Registry.add();

        static void load() {
            // Only initialises the class.
        }
    }

    static final class Derived extends Plugin {
        static final int OWN = Integer.parseInt("1");
    }

    private enum Kind {
        ONLY;

        static {
            Registry.add();
        }
    }

    private interface Constants {
        int COUNT = Registry.add();
    }

    private static final class Broken {
        static final int COUNT = Integer.parseInt("not a number " + Registry.add());
    }

    /** In the racy version the second thread reads the registry without using the class. */
    private static void assertOrders(Work firstUse, Work secondUse) {
        assertOnlyRacyIsReported("HashMap", racy -> {
            assertThat(Registry.ALL).isEmpty();
            inTurn(firstUse, () -> {
                if (!racy) {
                    secondUse.run();
                }
                assertThat(Registry.ALL.get("plugin")).isEqualTo("here");
            });
        });
    }

    @Test
    void methodsConstructorsAndFields() {
        assertOrders(Plugin::load, Plugin::load);
        assertOrders(Plugin::load, Plugin::new);
        assertOrders(Plugin::load, () -> assertThat(Plugin.COUNT).isOne());
    }

    @Test
    void subclasses() {
        assertOrders(Plugin::load, () -> assertThat(Derived.OWN).isOne());
    }

    @Test
    void enumsAndInterfaces() {
        Work constant = () -> assertThat(Kind.ONLY.name()).isEqualTo("ONLY");
        assertOrders(constant, constant);
        Work field = () -> assertThat(Constants.COUNT).isOne();
        assertOrders(field, field);
    }

    @Test
    void reflection() {
        assertOrders(Plugin::load, () -> Class.forName(Plugin.class.getName()));
        assertOrders(Plugin::load, () -> MethodHandles.lookup().ensureInitialized(Plugin.class));
    }

    @Test
    void anInitializerThatFails() {
        Work use = () -> assertThatThrownBy(() -> assertThat(Broken.COUNT).isOne()).isInstanceOf(LinkageError.class);
        assertOrders(use, use);
    }
}
