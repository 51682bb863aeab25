package dev.detsim.fs.jdk;

import dev.detsim.DiskError;
import dev.detsim.Fault;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.DiskCall;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.fs.fault.DiskErrors;
import dev.detsim.fs.fault.DiskErrors.Rule;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.OpenFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What goes wrong with the disks of one world, as its test has asked for. */
public final class DiskFaults {
    private static final Reason STALL = new Reason("a stalled disk", false);
    private final DriverContext world;
    private final TreeMap<Integer, DiskErrors> errors = new TreeMap<>();
    private final WaitQueue stalled;
    final ShortWrites shortWrites = new ShortWrites();

    DiskFaults(DriverContext world) {
        this.world = world;
        stalled = world.newCallQueue(STALL);
    }

    private DiskErrors errors(Host host) {
        return errors.computeIfAbsent(host.number(),
                _ -> new DiskErrors(world.draws("disk/errors/" + host.name())));
    }

    /** Those of the calling process's disk; null if it never had a fault. */
    private @Nullable DiskErrors here() {
        return errors.isEmpty() ? null : errors.get(world.process().host().number());
    }

    /** A number below {@code bound}, drawn for an error of the calling process's disk. */
    int drawPlace(int bound) {
        return errors(world.process().host()).below(bound);
    }

    /** Whether such a call of the calling process fails now. */
    boolean strike(DiskError call, OpenFile file) {
        DiskErrors here = here();
        boolean fails = here != null && here.strike(call, file);
        if (fails) {
            struck("disk-error", call, file);
        }
        return fails;
    }

    /** Returns the negated errno that a fault gives to the running thread's call on a path, or 0. */
    int errorOf(SystemCall call, String path) {
        if (!world.calls().hasCallErrors() || call.errors().isEmpty()) {
            return 0;
        }
        return world.calls().errorOfFile(call, path).map(error -> errnoOf(error, call, path)).orElse(0);
    }

    /** Does the same for the opening of a file that is only read, which a fault can also delete or cut short. */
    int errorOfInput(Disk disk, String path, long now) {
        CallError error = world.calls().errorOfFile(SystemCall.OPEN_INPUT, path).orElse(null);
        if (error == CallError.ENOENT) {
            var _ = disk.unlink(path, now);
        } else if (error == CallError.TRUNCATED
                && disk.open(path, OpenFlags.O_WRONLY, 0, now).file() instanceof OpenFile file) {
            var _ = file.truncate(file.inode().size() / 2, now);
        }
        return error == null ? 0 : errnoOf(error, SystemCall.OPEN_INPUT, path);
    }

    private int errnoOf(CallError error, SystemCall call, String path) {
        callFailed();
        world.emit(Kind.DISK, () -> new DiskCall(DiskCall.Effect.ERROR,
                "gets the injected error " + error + " in " + call.word() + " " + path, List.of(path)));
        return -switch (error) {
            case ENOSPC -> Errno.ENOSPC;
            case EMFILE -> Errno.EMFILE;
            case ENOENT -> Errno.ENOENT;
            case EACCES -> Errno.EACCES;
            case TRUNCATED -> 0;
            default -> Errno.EIO;
        };
    }

    /** Notes that a read has met the end of a file. */
    void meetsEnd(OpenFile file) {
        world.calls().meetsEnd(file);
    }

    /** Notes that the running thread's call fails by itself. An error that was meant for this call must not hit the next one. */
    void skipError() {
        var _ = world.calls().errorOf(SystemCall.LOOKUP, "");
    }

    /** Returns whether a file that no node has changed can get an injected error. */
    boolean failsUnchangedFiles() {
        return world.calls().failsAnyCall() && !DetsimLoaderCall.isActive();
    }

    /** Notes that the running thread opens a descriptor, or else a directory stream. */
    void opened(Object handle, @Nullable OpenFile file) {
        if (world.calls().failsAnyCall()) {
            world.calls().opened(handle,
                    file == null || file.inode().isDirectory() ? Calls.DIRECTORY
                            : "file [" + file.name().replaceFirst(".*/(?=.)", "") + "]");
        }
    }

    /** Notes that it is closed. */
    void closed(Object handle) {
        world.calls().closed(handle);
    }

    /** Notes that a write exceeds the quota that the test has set. */
    void hitsQuota() {
        world.calls().hitsLimit();
    }

    /** Returns the negated errno that a fault gives to a call on an open file, or 0. */
    int errorOf(SystemCall call, OpenFile file) {
        return world.calls().hasCallErrors() ? errorOf(call, file.inode().path()) : 0;
    }

    /** How many of so many bytes more the calling process's disk has room for, which may be full. */
    long room(OpenFile file, long growth) {
        DiskErrors here = here();
        long room = here == null ? growth : here.room(file, growth);
        if (room < growth) {
            struck("disk-error", DiskError.FULL, file);
        }
        return room;
    }

    private static void callFailed() {
        DetsimWorld own = DetsimWorld.current();
        if (own != null) {
            own.callFailed();
        }
    }

    private void struck(String effect, DiskError call, @Nullable OpenFile file) {
        world.effective(effect);
        if (call != DiskError.STALL && call != DiskError.BIT_ROT) {
            callFailed();
        }
        world.emit(Kind.DISK, () -> new DiskCall(DiskCall.Effect.ERROR,
                "hits the injected disk fault " + call + (file == null ? "" : " on " + file.inode().path()),
                file == null || !world.isRecording() ? List.of() : List.of(file.inode().path())));
    }

    /** This share of such calls on the disk of a host fails, on all files if {@code files} is null. */
    public Fault fail(Host host, DiskError error, double rate, @Nullable Predicate<Path> files) {
        DiskErrors here = errors(host);
        Rule rule = here.add(error, rate, files == null ? _ -> true : file -> file != null && isPicked(files, file));
        Supplier<String> what = () -> "disk fault " + error + " on " + host.name() + " ("
                + Math.round(rate * 1000) / 10.0 + "% of calls"
                + (files == null ? ")" : " on files that match the test's filter)");
        world.emit(Kind.FAULT, host.number(), () -> new FaultChange(what.get(), true, Optional.empty()));
        world.impacts().disrupts(what.get(), host.name(), host.name());
        return () -> {
            if (here.remove(rule)) {
                world.emit(Kind.FAULT, host.number(), () -> new FaultChange(what.get(), false, Optional.empty()));
                stalled.signalAll();
            }
        };
    }

    /** Fails the next read, write or fsync on the disk of a host by a thread that {@code isCaller} accepts. */
    public Fault failOnce(Host host, BooleanSupplier isCaller) {
        DiskErrors here = errors(host);
        boolean[] isUsed = {false};
        List<Rule> rules =
                Stream.of(DiskError.READ, DiskError.WRITE, DiskError.FORCE).map(error -> here.add(error, 1, _ -> {
                    boolean fails = !isUsed[0] && isCaller.getAsBoolean();
                    if (fails) {
                        isUsed[0] = true;
                        world.impacts().addMomentary("disk error on " + host.name(), host.name());
                    }
                    return fails;
                })).toList();
        return () -> rules.forEach(here::remove);
    }

    private boolean isPicked(Predicate<Path> files, OpenFile file) {
        return Boolean.TRUE.equals(world.ask("the file filter", () -> files.test(Path.of(file.inode().path()))));
    }

    /** Waits while the disk of the calling process does not answer; {@code file} is null if the call is on no open file. */
    void awaitAnswer(@Nullable OpenFile file) {
        DiskErrors here = here();
        if (here == null || (DetsimWorld.current() != null && DetsimWorld.current().isInitializing())) {
            return; // A thread that must finish its step holds a monitor that others cannot wait for.
        }
        for (Rule rule : here.rules()) {
            if (here.strikes(rule, DiskError.STALL, file)) {
                struck("disk-stall", DiskError.STALL, file);
                world.stall(() -> {
                    while (here.rules().contains(rule)) {
                        stalled.await(Long.MAX_VALUE, false);
                    }
                });
            }
        }
    }
}
