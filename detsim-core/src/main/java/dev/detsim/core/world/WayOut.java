package dev.detsim.core.world;

import java.util.Arrays;

/** What to use instead of a call that is refused, by how the name of the call begins. */
enum WayOut {
    /** Programs. */
    PROCESS("run the program's Java code as a node, with sim.node(\"name\").main(…).start()", "java.lang.Process"),
    /** Native code. */
    LIBRARY("turn off the library's native code (most libraries have a pure-Java fallback), or let its calls be real"
            + " with the option %s", "java.lang.foreign", "a foreign function", "the native method"),
    /** Schedulers. */
    SCHEDULER("start the virtual thread with the default scheduler", "a virtual thread"),
    /** A bean from outside. */
    OLD_BEAN("get the bean from ManagementFactory inside the simulation, not before it starts", "java.lang.management"),
    /** The JVM itself. */
    WATCHING("monitor the JVM from another process, or before and after the simulation", "com.sun.management",
            "javax.management.DynamicMBean", "com.sun.tools", "com.sun.jdi", "jdk.jshell", "jdk.jfr"),
    /** Remote management. */
    REMOTE("use ManagementFactory.getPlatformMBeanServer(), which returns the node's own"
            + " server", "javax.management.remote"),
    /** Remote objects. */
    RMI("use java.net.Socket and java.net.ServerSocket", "java.rmi", "com.sun.nio.sctp"),
    /** Screens, printers, sound, cards. */
    DESKTOP("put the device behind your own interface, and use a fake in the test", "java.awt",
            "javax.print", "javax.sound", "javax.smartcardio"),
    /** Settings. */
    PREFERENCES("use a file or system properties, which are separate for each node", "java.util.prefs"),
    /** Channels that call back, and those of the machine itself. */
    CHANNELS("use TCP: java.net.Socket, or java.nio.channels.SocketChannel with a Selector", "java.nio.channels.spi",
            "java.nio.channels.SocketChannel"),
    /** Multicast. */
    MULTICAST("send a separate datagram to each node's address", "java.nio.channels.DatagramChannel",
            "java.net.StandardSocketOptions"),
    /** Testcontainers without a module for its server. */
    NO_SERVER("add dev.detsim:detsim-postgres, detsim-kafka or detsim-servers to the class path", "the container"),
    /** Testcontainers' other uses of Docker. */
    DOCKER("use the server through its client library once its container has started, and inject faults into"
            + " SimulatedContainers.node(container)", "the Docker "),
    /** Servers that Quarkus starts for a test. */
    DEV_SERVICES("set quarkus.devservices.enabled=false, and start the server with Testcontainers in a test resource",
            "a Quarkus Dev Service"),
    /** No driver. */
    NO_NETWORK("add dev.detsim:detsim-net to the class path", "the network"),
    /** The module detsim-natives is missing. */
    NO_NATIVES("add dev.detsim:detsim-natives to the class path", "the native library"),
    /** No driver. */
    NO_DISK("add dev.detsim:detsim-fs to the class path", "the disk");

    private final String advice;
    private final String[] calls;

    WayOut(String advice, String... calls) {
        this.advice = advice;
        this.calls = calls;
    }

    /** The advice for a call. */
    static String of(String call) {
        return Arrays.stream(values()).filter(way -> Arrays.stream(way.calls).anyMatch(call::startsWith)).findFirst()
                .map(way -> way == LIBRARY ? way.advice.formatted(DetsimNatives.optionForCaller()) : way.advice)
                .orElse("use an API that detsim simulates");
    }
}
