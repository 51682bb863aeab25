package dev.detsim.programs.orders;

import java.util.List;

/** Orders, and asks what has become of it. */
public final class Customer {
    private static final int FIRST_PAUSE_MILLIS = 50;
    private static final int LONGEST_PAUSE_MILLIS = 1_000;
    private final Peers peers;

    /** A customer of these machines. */
    public Customer(List<String> hosts) {
        peers = new Peers(hosts);
    }

    /** Tries one machine after another until the order is confirmed, with longer and longer pauses. */
    public void order(String id, String item) throws InterruptedException {
        String order = new Order(id, item, false).line();
        for (int pause = FIRST_PAUSE_MILLIS;; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            for (String host : peers.hosts()) {
                if (peers.accepts(host, "/order", order)) {
                    return;
                }
            }
            Thread.sleep(pause);
        }
    }

    /** The orders that are on their way, by what a majority says; none while there is no majority. */
    public List<String> shipped() {
        return peers.answersOfMajority("/all").stream().flatMap(String::lines).map(Order::parse).filter(Order::shipped)
                .map(order -> order.id() + " " + order.item()).distinct().sorted().toList();
    }
}
