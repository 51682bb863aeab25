package dev.detsim.tests.bugs.servers;

/** What a server does with the lines that its clients send. Each client has a thread of its own. */
interface Service {
    /** The answer to a line. */
    String answer(String request) throws Exception;

    /** What is done every ten milliseconds, by one more thread. */
    default void tick() throws Exception {
    }
}
