package com.example.orders;

/** The values of the property {@code orders.bug}. */
enum Bug {
    NONE,
    /** The stock is read without a lock, so one of two concurrent updates is lost. */
    UNLOCKED_STOCK,
    /** The check for a repeated order comes before the lock, and saving ignores duplicates, so a retry can take stock twice. */
    CHECK_BEFORE_LOCK,
    /** The outbox row is deleted before Kafka has acknowledged the event, so a crash or a failed send loses it. */
    UNCONFIRMED_SEND,
    /** The event is sent after the commit, without an outbox, so a stored order may never be announced. */
    DUAL_WRITE,
    /** The consumer acknowledges an event before it has stored the shipment, so an error loses that shipment. */
    EARLY_ACK,
    /** A payment has no idempotency key, so its retry charges the customer again. */
    RETRY_WITHOUT_KEY
}
