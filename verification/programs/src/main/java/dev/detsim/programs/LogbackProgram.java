package dev.detsim.programs;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.FileAppender;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Three threads log through asynchronous appenders of Logback: into a file, and to where {@code logback.xml} says. */
public final class LogbackProgram implements Program {
    private static final int THREADS = 3;
    private static final org.slf4j.Logger CONFIGURED = LoggerFactory.getLogger("orders");

    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty()) {
            LoggerContext context = new LoggerContext();
            context.setMDCAdapter(new LogbackMDCAdapter());
            Logger log = context.getLogger("orders");
            log.addAppender(async(context, file(context, disk)));
            Crew.all(THREADS, member -> order(log, member, seed));
            context.stop();
            List<String> lines = Files.readAllLines(disk.file("log"));
            return lines.stream().sorted().toList().toString();
        }
    }

    private static int order(Logger log, int member, long seed) {
        for (int i = 0; i < 10; i++) {
            log.info("{}.{} orders {}", member, i, seed * i);
            CONFIGURED.info("{} orders", member);
        }
        return member;
    }

    private static FileAppender<ILoggingEvent> file(LoggerContext context, Disk disk) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%level %logger %msg%n");
        encoder.start();
        FileAppender<ILoggingEvent> file = new FileAppender<>();
        file.setContext(context);
        file.setFile(disk.file("log").toString());
        file.setEncoder(encoder);
        file.start();
        return file;
    }

    private static AsyncAppender async(LoggerContext context, FileAppender<ILoggingEvent> file) {
        AsyncAppender async = new AsyncAppender();
        async.setContext(context);
        async.setQueueSize(4);
        async.setDiscardingThreshold(0);
        async.addAppender(file);
        async.start();
        return async;
    }
}
