package com.example.orders;

import jakarta.persistence.EntityManager;
import java.util.concurrent.ExecutionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Moves events from the table {@code outbox} to the topic {@code orders}. Each replica runs one. */
@Component
class OutboxRelay {
    private final EntityManager entities;
    private final KafkaTemplate<String, String> kafka;
    private final Bug bug;

    OutboxRelay(EntityManager entities, KafkaTemplate<String, String> kafka, @Value("${orders.bug}") Bug bug) {
        this.entities = entities;
        this.kafka = kafka;
        this.bug = bug;
    }

    @Scheduled(fixedDelay = 200)
    @Transactional(rollbackFor = Exception.class)
    public void relay() throws InterruptedException, ExecutionException {
        for (Object id : entities.createNativeQuery("select order_id from outbox for update skip locked")
                .getResultList()) {
            var acknowledged = kafka.send("orders", id.toString());
            if (bug != Bug.UNCONFIRMED_SEND) {
                acknowledged.get();
            }
            entities.createNativeQuery("delete from outbox where order_id = ?").setParameter(1, id).executeUpdate();
        }
    }
}
