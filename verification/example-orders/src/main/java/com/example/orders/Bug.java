package com.example.orders;

/** The values of the property {@code orders.bug}. */
enum Bug {
    NONE,
    /** The stock is read without a lock, so one of two concurrent updates is lost. */
    UNLOCKED_STOCK,
    /** The check for a repeated order comes before the lock, and saving ignores duplicates, so a retry can take stock twice. */
    CHECK_BEFORE_LOCK,
    /** The outbox row is deleted before Kafka has acknowledged the event, so a crash loses it. */
    UNCONFIRMED_SEND
}
