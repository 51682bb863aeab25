package dev.detsim.suites.libraries;

/** What a program, or a thread of it, does. */
interface Task {
    void run() throws Exception;
}
