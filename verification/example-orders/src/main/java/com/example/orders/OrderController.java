package com.example.orders;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
    private final EntityManager entities;
    private final Bug bug;

    OrderController(EntityManager entities, @Value("${orders.bug}") Bug bug) {
        this.entities = entities;
        this.bug = bug;
    }

    /** Takes one item from the stock. A client may repeat the request. */
    @PutMapping("/orders/{id}")
    @Transactional
    public void place(@PathVariable("id") String id) {
        if (bug == Bug.CHECK_BEFORE_LOCK && exists(id)) {
            return;
        }
        Product product = entities.find(Product.class, 1,
                bug == Bug.UNLOCKED_STOCK ? LockModeType.NONE : LockModeType.PESSIMISTIC_WRITE);
        if (bug != Bug.CHECK_BEFORE_LOCK && exists(id)) {
            return;
        }
        product.stock--;
        insert("purchase", id);
        insert("outbox", id);
    }

    private boolean exists(String id) {
        return entities.find(Purchase.class, id) != null;
    }

    private void insert(String table, String id) {
        entities.createNativeQuery("insert into " + table + " values (?) on conflict do nothing").setParameter(1, id)
                .executeUpdate();
    }
}
