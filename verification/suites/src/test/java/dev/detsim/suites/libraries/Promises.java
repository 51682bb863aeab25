package dev.detsim.suites.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import cn.hutool.cache.CacheUtil;
import com.coreoz.wisp.Scheduler;
import com.coreoz.wisp.schedule.Schedules;
import dev.failsafe.Bulkhead;
import es.moki.ratelimitj.core.limiter.request.RequestLimitRule;
import es.moki.ratelimitj.inmemory.request.InMemorySlidingWindowRequestRateLimiter;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jodah.expiringmap.ExpiringMap;
import org.greenrobot.eventbus.EventBus;
import org.greenrobot.eventbus.Subscribe;
import org.springframework.integration.util.SimplePool;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.DefaultSubscriptionRegistry;
import org.springframework.messaging.support.MessageBuilder;

/** Programs that expect of libraries what these promise to several threads. On a plain JVM it comes true, nearly always. */
final class Promises {
    private Promises() {
    }

    /** Spring's simple broker: who subscribes to a pattern gets the messages to each destination that it matches. */
    static void subscriberGetsMessages() throws Exception {
        var broker = new DefaultSubscriptionRegistry();
        broker.registerSubscription(message(SimpMessageType.SUBSCRIBE, "one", "/topic/*"));
        together(() -> broker.findSubscriptions(message(SimpMessageType.MESSAGE, "sender", "/topic/news")),
                () -> broker.registerSubscription(message(SimpMessageType.SUBSCRIBE, "two", "/topic/*")));
        assertThat(broker.findSubscriptions(message(SimpMessageType.MESSAGE, "sender", "/topic/news")))
                .containsOnlyKeys("one", "two");
    }

    private static Message<?> message(SimpMessageType type, String client, String destination) {
        var headers = SimpMessageHeaderAccessor.create(type);
        headers.setSessionId(client);
        headers.setSubscriptionId("1");
        headers.setDestination(destination);
        return MessageBuilder.createMessage("", headers.getMessageHeaders());
    }

    /** Spring Integration: a pool of two has two items when nobody uses it. */
    static void poolKeepsItsPlaces() throws Exception {
        var pool = new SimplePool<>(2, new SimplePool.PoolItemCallback<>() {
            @Override
            public Object createForPool() {
                return new Object();
            }

            @Override
            public boolean isStale(Object item) {
                return false;
            }

            @Override
            public void removedFromPool(Object item) {
            }
        });
        pool.setWaitTimeout(1000);
        Task use = () -> {
            for (int i = 0; i < 3; i++) {
                pool.releaseItem(pool.getItem());
            }
        };
        together(use, use);
        assertThat(List.of(pool.getItem(), pool.getItem())).doesNotHaveDuplicates();
    }

    /** Failsafe: when nobody is in a bulkhead for one, there is room for one. */
    static void bulkheadKeepsItsPermit() throws Exception {
        var bulkhead = Bulkhead.of(1);
        Task use = () -> {
            if (bulkhead.tryAcquirePermit(Duration.ofMillis(1))) {
                Thread.sleep(1);
                bulkhead.releasePermit();
            }
        };
        together(use, use);
        assertThat(bulkhead.tryAcquirePermit()).isTrue();
    }

    /** Hutool: a cache gives what the supplier makes to whoever asks for it. */
    static void cacheGivesTheValueToAll() throws Exception {
        var cache = CacheUtil.<String, String>newTimedCache(60_000);
        Task use = () -> assertThat(cache.get("key", () -> "value")).isEqualTo("value");
        together(use, use);
    }

    /** EventBus: a sticky event reaches a new subscriber once. */
    static void stickyEventArrivesOnce() throws Exception {
        var bus = EventBus.builder().logNoSubscriberMessages(false).build();
        var subscriber = new Subscriber(Collections.synchronizedList(new ArrayList<>()));
        together(() -> bus.postSticky("event"), () -> bus.register(subscriber));
        assertThat(subscriber.events).containsExactly("event");
    }

    /** Notes each event. */
    public record Subscriber(List<String> events) {
        @Subscribe(sticky = true)
        public void onEvent(String event) {
            events.add(event);
        }
    }

    /** RateLimitJ: no more than three requests in ten minutes. */
    static void limitHolds() throws Exception {
        var limiter = new InMemorySlidingWindowRequestRateLimiter(RequestLimitRule.of(Duration.ofMinutes(10), 3));
        var passed = new AtomicInteger();
        Task ask = () -> {
            for (int i = 0; i < 3; i++) {
                passed.addAndGet(limiter.overLimitWhenIncremented("key") ? 0 : 1);
            }
        };
        together(ask, ask);
        assertThat(passed).hasValue(3);
    }

    /** ExpiringMap: an entry that is there, and has got another hour, is there a moment later. */
    static void entryStaysForItsTime() throws Exception {
        var map = ExpiringMap.builder().variableExpiration().<String, String>build();
        map.put("key", "value", 5, TimeUnit.MILLISECONDS);
        Thread.sleep(5);
        map.setExpiration("key", 1, TimeUnit.HOURS);
        boolean there = map.containsKey("key");
        Thread.sleep(50);
        assertThat(map.containsKey("key")).isEqualTo(there);
    }

    /** Agroal: who waits for the only connection has one when it is given back, even if that is too old by now. */
    static void connectionComesForWhoWaits() throws Exception {
        var configuration = new AgroalDataSourceConfigurationSupplier().connectionPoolConfiguration(
                pool -> pool.maxSize(1).maxLifetime(Duration.ofMillis(5)).acquisitionTimeout(Duration.ofSeconds(5))
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl("jdbc:h2:mem:")));
        try (var source = AgroalDataSource.from(configuration)) {
            Task use = () -> {
                try (var _ = source.getConnection()) {
                    Thread.sleep(1);
                }
            };
            together(use, use);
        }
    }

    /** Wisp: an hourly job does not run when another one is cancelled. */
    static void hourlyJobWaitsForItsHour() throws Exception {
        var scheduler = new Scheduler();
        var runs = new AtomicInteger();
        scheduler.schedule("hourly", runs::incrementAndGet, Schedules.fixedDelaySchedule(Duration.ofHours(1)));
        scheduler.schedule("short", () -> {}, Schedules.fixedDelaySchedule(Duration.ofMillis(5)));
        Thread.sleep(5);
        scheduler.cancel("short");
        Thread.sleep(50);
        assertThat(runs).hasValue(0);
        scheduler.gracefullyShutdown();
    }

    private static void together(Task one, Task other) throws Exception {
        try (var thread = Executors.newSingleThreadExecutor()) {
            var done = thread.submit(() -> {
                other.run();
                return null;
            });
            one.run();
            done.get();
        }
    }
}
