package dev.detsim.programs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring context whose scheduled job publishes events to a listener. */
public final class SpringProgram implements Program {
    private static final int TIMES = 5;

    @Override
    public String run(long seed) throws Exception {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean("seed", Long.class, () -> seed);
            context.register(Beans.class);
            context.refresh();
            return context.getBean(Interest.class).await();
        }
    }

    /** What there is. */
    @Configuration
    @EnableScheduling
    static class Beans {
        @Bean
        Interest interest() {
            return new Interest();
        }

        @Bean
        Job job(Long seed, ApplicationEventPublisher events) {
            return new Job(seed, events);
        }
    }

    /** An event. */
    record Paid(long amount) {
    }

    /** Runs every other millisecond. */
    static final class Job {
        private final ApplicationEventPublisher events;
        private long amount;

        Job(long seed, ApplicationEventPublisher events) {
            this.amount = seed;
            this.events = events;
        }

        @Scheduled(fixedRate = 2)
        void pay() {
            amount = amount * 31 + 7;
            events.publishEvent(new Paid(amount));
        }
    }

    /** Keeps the first payments. */
    static class Interest {
        private final List<Long> amounts = new CopyOnWriteArrayList<>();
        private final CountDownLatch enough = new CountDownLatch(TIMES);

        @EventListener
        void paid(Paid event) {
            amounts.add(event.amount());
            enough.countDown();
        }

        String await() throws InterruptedException {
            enough.await();
            return List.copyOf(amounts).subList(0, TIMES).toString();
        }
    }
}
