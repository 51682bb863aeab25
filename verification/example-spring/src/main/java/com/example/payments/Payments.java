package com.example.payments;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A service that charges each order once, however often a client retries. */
@SpringBootApplication
@RestController
public class Payments {
    private final Set<String> paid = ConcurrentHashMap.newKeySet();
    private final AtomicInteger charges = new AtomicInteger();

    public static void main(String[] args) {
        SpringApplication.run(Payments.class, args);
    }

    /** Returns the total number of charges. */
    @PostMapping("/pay/{order}")
    int pay(@PathVariable String order) {
        return paid.add(order) ? charges.incrementAndGet() : charges.get();
    }
}
