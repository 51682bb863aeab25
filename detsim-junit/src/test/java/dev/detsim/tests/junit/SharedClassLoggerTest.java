package dev.detsim.tests.junit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A class that {@code detsim.share} names, as it does this package, keeps a logger of the JVM, which outlives the first world. */
class SharedClassLoggerTest {
    /** Initialized by the first node that uses it. */
    private static final class Registry {
        static final Logger LOG = LoggerFactory.getLogger("registry");
    }

    @Test
    void itsEventsAreCapturedInEveryRunAndTheFirstRunIsLikeTheSecond() {
        long first = Simulator.seed(0).run(SharedClassLoggerTest::body).hash();
        assertThat(Simulator.seed(0).run(SharedClassLoggerTest::body).hash()).isEqualTo(first);
        assertThat(Registry.LOG).isSameAs(LoggerFactory.getLogger("registry"));
    }

    private static void body(Sim sim) throws Exception {
        var heard = new ListAppender<ILoggingEvent>();
        heard.start();
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("registry")).addAppender(heard);
        sim.node("a").main(() -> {
            Registry.LOG.warn("registered");
            System.out.println(Registry.LOG.hashCode());
        }).start();
        Thread.sleep(10_000);
        assertThat(heard.list).map(ILoggingEvent::getMessage).containsExactly("registered");
    }
}
