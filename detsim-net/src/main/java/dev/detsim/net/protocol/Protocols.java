package dev.detsim.net.protocol;

import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link Protocol}s that a project has installed. Each world has its own, because a daemon gives each build another class loader. */
public final class Protocols {
    private final @Nullable ClassLoader project;
    /** Null until they are needed, because a service loader opens every jar on the class path. */
    private @Nullable List<Protocol> installed;

    /** Uses the class loader of the project, or detsim's if that does not see these classes. */
    public Protocols(@Nullable ClassLoader project) {
        this.project = project;
    }

    /** Runs decoders in real mode, and with static fields that no node has. Otherwise, a decoder could initialize a class for a node. */
    public static <T> T outside(Supplier<T> work) {
        DetsimMode.enterOutside();
        try {
            return work.get();
        } finally {
            DetsimMode.exitOutside();
        }
    }

    /** Returns the protocols. Call it {@link #outside}. */
    public List<Protocol> installed() {
        if (installed == null) {
            installed = ServiceLoader.load(Protocol.class, seesThisClass() ? project : Protocol.class.getClassLoader())
                    .stream().map(ServiceLoader.Provider::get).toList();
        }
        return installed;
    }

    private boolean seesThisClass() {
        try {
            return Class.forName(Protocol.class.getName(), false, project) == Protocol.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
