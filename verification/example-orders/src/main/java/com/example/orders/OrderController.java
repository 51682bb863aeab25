package com.example.orders;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.util.concurrent.ExecutionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private final KafkaTemplate<String, String> kafka;
    private final Bug bug;

    OrderController(EntityManager entities, TransactionTemplate transaction, KafkaTemplate<String, String> kafka,
            @Value("${orders.bug}") Bug bug) {
        this.entities = entities;
        this.transaction = transaction;
        this.kafka = kafka;
        this.bug = bug;
    }

    /** Takes one item from the stock, and announces the order. A client may repeat the request. */
    @PutMapping("/orders/{id}")
    void place(@PathVariable("id") String id) throws InterruptedException, ExecutionException {
        if (bug == Bug.DUAL_WRITE) {
            placeAndSend(id);
        } else {
            placeWithOutbox(id);
        }
    }

    private void placeAndSend(String id) throws InterruptedException, ExecutionException {
        if (Boolean.TRUE.equals(transaction.execute(status -> store(id)))) {
            kafka.send("orders", id).get();
        }
    }

    private void placeWithOutbox(String id) {
        transaction.executeWithoutResult(status -> {
            if (store(id)) {
                insert("outbox", id);
            }
        });
    }

    /** Returns whether the order is new. */
    private boolean store(String id) {
        if (bug == Bug.CHECK_BEFORE_LOCK && exists(id)) {
            return false;
        }
        Product product = entities.find(Product.class, 1,
                bug == Bug.UNLOCKED_STOCK ? LockModeType.NONE : LockModeType.PESSIMISTIC_WRITE);
        if (bug != Bug.CHECK_BEFORE_LOCK && exists(id)) {
            return false;
        }
        product.stock--;
        insert("purchase", id);
        return true;
    }

    private boolean exists(String id) {
        return entities.find(Purchase.class, id) != null;
    }

    private void insert(String table, String id) {
        entities.createNativeQuery("insert into " + table + " values (?) on conflict do nothing").setParameter(1, id)
                .executeUpdate();
    }
}
