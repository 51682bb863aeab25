package dev.detsim.programs;

import java.nio.file.Files;
import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.builder.api.ConfigurationBuilder;
import org.apache.logging.log4j.core.config.builder.api.ConfigurationBuilderFactory;
import org.apache.logging.log4j.core.config.builder.impl.BuiltConfiguration;

/** Three threads log into a file through the asynchronous appender of Log4j 2. */
public final class Log4jProgram implements Program {
    private static final int THREADS = 3;

    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty()) {
            LoggerContext context = LoggerContext.getContext(false);
            context.start(configuration(disk));
            Logger log = context.getLogger("orders");
            Crew.all(THREADS, member -> order(log, member, seed));
            context.stop();
            List<String> lines = Files.readAllLines(disk.file("log"));
            return lines.stream().sorted().toList().toString();
        }
    }

    private static int order(Logger log, int member, long seed) {
        for (int i = 0; i < 10; i++) {
            log.info("{}.{} orders {}", member, i, seed * i);
        }
        return member;
    }

    private static BuiltConfiguration configuration(Disk disk) {
        ConfigurationBuilder<BuiltConfiguration> builder = ConfigurationBuilderFactory.newConfigurationBuilder();
        builder.add(builder.newAppender("file", "File").addAttribute("fileName", disk.file("log").toString())
                .add(builder.newLayout("PatternLayout").addAttribute("pattern", "%level %logger %msg%n")));
        builder.add(builder.newAppender("async", "Async").addAttribute("bufferSize", 4)
                .addComponent(builder.newAppenderRef("file")));
        builder.add(builder.newRootLogger(Level.INFO).add(builder.newAppenderRef("async")));
        return builder.build(false);
    }
}
