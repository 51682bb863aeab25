package dev.detsim.fs.jdk;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/** A number of bytes that all worlds of a JVM share. Use it in real mode. */
final class Quota {
    private final long limit;
    private final List<Claim> claims = new ArrayList<>();
    private long claimed;

    private static final class Claim extends WeakReference<Object> {
        private final long bytes;

        Claim(Object holder, long bytes) {
            super(holder);
            this.bytes = bytes;
        }
    }

    Quota(long limit) {
        this.limit = limit;
    }

    long limit() {
        return limit;
    }

    /** Counts bytes until the garbage collector has found their holder unreachable, or until the caller clears the result. */
    synchronized Reference<Object> claim(Object holder, long bytes) {
        var claim = new Claim(holder, bytes);
        claims.add(claim);
        claimed += bytes;
        return claim;
    }

    /** Returns whether fewer bytes than the limit are claimed. */
    synchronized boolean hasRoom() {
        if (claimed >= limit) {
            claims.removeIf(claim -> claim.refersTo(null));
            claimed = claims.stream().mapToLong(claim -> claim.bytes).sum();
        }
        return claimed < limit;
    }
}
