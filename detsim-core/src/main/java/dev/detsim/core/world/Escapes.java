package dev.detsim.core.world;

import dev.detsim.Command;
import dev.detsim.EscapeError;
import dev.detsim.core.command.Commands;
import dev.detsim.core.driver.DiskDriver;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.world.diagnostics.Outcome;

/** The guard against calls that the simulation cannot control, including the use of a device whose driver is missing. */
final class Escapes {
    private final InstalledDrivers drivers;
    private final Outcome outcome;
    /** Whether the run continues after a refused call. */
    private final boolean isLifted;

    Escapes(InstalledDrivers drivers, Outcome outcome, boolean isLifted) {
        this.isLifted = isLifted;
        this.drivers = drivers;
        this.outcome = outcome;
    }

    /** Fails the run, and returns the error for the caller to throw. */
    EscapeError refuse(String call) {
        return refuse(call, WayOut.of(call));
    }

    EscapeError refuse(String call, String advice) {
        return fail(new EscapeError(call, advice));
    }

    EscapeError fail(EscapeError error) {
        if (!isLifted) {
            outcome.fail(error);
        }
        return error;
    }

    /** Refuses a program that has no answer, or returns its stand-in if the run continues after refused calls. */
    Command unknownProgram(String advice) {
        if (!isLifted) {
            throw refuse("java.lang.ProcessBuilder.start()", advice);
        }
        return _ -> Command.output(Commands.STAND_IN_OUTPUT);
    }

    NetworkDriver requireNetwork() {
        NetworkDriver network = drivers.network();
        if (network == null) {
            throw refuse("the network (detsim-net is not on the class path)");
        }
        return network;
    }

    boolean hasDisks() {
        return drivers.disks() != null;
    }

    DiskDriver requireDisks() {
        DiskDriver disks = drivers.disks();
        if (disks == null) {
            throw refuse("the disk (detsim-fs is not on the class path)");
        }
        return disks;
    }
}
