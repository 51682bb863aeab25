package dev.detsim.core.driver;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The disk and network drivers of one world. Each is absent if its module is not on the class path. */
public final class InstalledDrivers {
    private @Nullable DiskDriver disks;
    private @Nullable NetworkDriver network;

    /** Creates the drivers. Call inside the world, before its first thread starts. */
    public void install(List<DriverFactory> factories, DriverContext context) {
        for (DriverFactory factory : factories) {
            disks = disks != null ? disks : factory.disks(context);
            network = network != null ? network : factory.network(context);
        }
    }

    /** Returns the disk driver, or null. */
    public @Nullable DiskDriver disks() {
        return disks;
    }

    /** Returns the network driver, or null. */
    public @Nullable NetworkDriver network() {
        return network;
    }

    /** Closes the sockets and files of a process that has ended. */
    public void processEnded(Owner process) {
        if (network != null) {
            network.processEnded(process);
        }
        if (disks != null) {
            disks.processEnded(process);
        }
    }
}
