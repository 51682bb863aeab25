package dev.detsim.tests.junit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.read.ListAppender;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Who listens to a logger or to the console in a world hears that world, whoever logs by the same name beside it, before it or outside of it. */
class OwnLogTest {
    private static final int LINES = 20;

    @BeforeAll
    static void keepsTheConsoleQuiet() {
        ((Logger) LoggerFactory.getLogger("audit")).setAdditive(false);
    }

    @Tag("slow")
    @Test
    void worldsSideBySideHearThemselves() throws Exception {
        var alone = listen(0);
        try (var pool = Executors.newFixedThreadPool(4)) {
            var together =
                    pool.invokeAll(IntStream.range(0, 40).<Callable<Long>>mapToObj(_ -> () -> listen(0)).toList());
            for (var hash : together) {
                assertThat(hash.get()).isEqualTo(alone);
            }
        }
    }

    @Test
    void whoRedirectsTheConsoleFindsTheLogThere() {
        var appender = new ConsoleAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger("console");
        var pattern = new PatternLayoutEncoder();
        pattern.setContext(log.getLoggerContext());
        pattern.setPattern("%level %msg%n");
        pattern.start();
        appender.setContext(log.getLoggerContext());
        appender.setEncoder(pattern);
        appender.start();
        log.addAppender(appender);
        log.setAdditive(false);
        var result = Worlds.run(RunOptions.of(0), _ -> {
            var before = System.out;
            var printed = new ByteArrayOutputStream();
            System.setOut(new PrintStream(printed));
            log.warn("low");
            System.out.println("between");
            log.warn("lower");
            System.setOut(before);
            assertThat(printed.toString().lines()).containsExactly("WARN low", "between", "WARN lower");
        });
        assertThat(result.failure()).isEmpty();
    }

    /** The appender stays behind, as that of a test which forgets it does. */
    private static long listen(long seed) {
        var heard = new ListAppender<?>[1];
        var result = Worlds.run(RunOptions.of(seed), _ -> {
            var log = (Logger) LoggerFactory.getLogger("audit");
            var list = new ListAppender<ILoggingEvent>();
            heard[0] = list;
            list.start();
            log.addAppender(list);
            for (var i = 0; i < LINES; i++) {
                log.info("paid {}", i);
                Thread.sleep(10);
            }
            assertThat(list.list).hasSize(LINES);
        });
        assertThat(result.failure()).isEmpty();
        LoggerFactory.getLogger("audit").info("outside");
        assertThat(heard[0].list).hasSize(LINES);
        return result.hash();
    }
}
