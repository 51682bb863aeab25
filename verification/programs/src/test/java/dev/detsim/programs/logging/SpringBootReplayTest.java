package dev.detsim.programs.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;

/** Spring Boot resets and reconfigures Logback when it starts. Two nodes that start at once replay exactly and keep their logs. */
@Tag("slow")
class SpringBootReplayTest {
    /** An application without beans. */
    static class Application {
    }

    @Test
    void firstRunOfASeedIsRepeatedAfterAnotherSeed() {
        RunResult first = Logs.simulator(0).run(SpringBootReplayTest::twoServices);
        RunResult other = Logs.simulator(1).run(SpringBootReplayTest::twoServices);
        RunResult again = Logs.simulator(0).run(SpringBootReplayTest::twoServices);
        assertThat(again.hash()).isEqualTo(first.hash()).isNotEqualTo(other.hash());
    }

    private static void twoServices(Sim sim) throws Exception {
        var heard = Logs.capture("app");
        var started = new AtomicInteger();
        Node verbose = sim.node("verbose").main(() -> serve("verbose", "DEBUG", started)).start();
        Node quiet = sim.node("quiet").main(() -> serve("quiet", "WARN", started)).start();
        sim.eventually("both have started", Duration.ofMinutes(1), () -> started.get() == 2);
        assertThat(lines(verbose)).containsExactly("detail of verbose", "warning of verbose");
        assertThat(lines(quiet)).containsExactly("warning of quiet");
        assertThat(Logs.messages(heard)).containsExactlyInAnyOrder("detail of verbose", "warning of verbose",
                "warning of quiet");
    }

    private static void serve(String name, String level, AtomicInteger started) throws InterruptedException {
        SpringApplication.run(Application.class, "--spring.main.banner-mode=off", "--logging.level.app=" + level,
                "--spring.main.log-startup-info=false",
                "--logging.config=classpath:dev/detsim/programs/logging/boot.xml",
                "--logging.file.name=" + Logs.FILE, "--logging.pattern.file=%msg%n");
        LoggerFactory.getLogger("app").debug("detail of {}", name);
        LoggerFactory.getLogger("app").warn("warning of {}", name);
        started.incrementAndGet();
        Thread.sleep(Long.MAX_VALUE);
    }

    private static List<String> lines(Node node) throws Exception {
        return Logs.file(node).stream().filter(line -> line.contains(" of ")).toList();
    }
}
