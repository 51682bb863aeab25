package dev.detsim.net.model.tcp;

import dev.detsim.net.model.Binding;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.Pollable;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A socket that listens: connections wait in it until they are accepted. */
public final class Listener implements Pollable {
    private final Binding binding;
    private final int backlog;
    private final Deque<Endpoint> established = new ArrayDeque<>();
    private TcpSettings settings;
    private Pollable.Watcher watcher = Pollable.Watcher.NONE;
    private boolean open = true;

    private Listener(Binding binding, int backlog, TcpSettings settings) {
        this.binding = binding;
        this.backlog = backlog;
        this.settings = settings;
    }

    /** Listens on a port that was taken. */
    public static Listener open(Binding binding, int backlog, TcpSettings settings) throws ErrnoException {
        Listener listener = new Listener(binding, backlog, settings);
        binding.listen(listener);
        int host = binding.host().number();
        binding.host().network().tap().routine(host, host,
                () -> "listens on port " + listener.address().getPort() + " of");
        return listener;
    }

    /** What it listens on. */
    public InetSocketAddress address() {
        return binding.address();
    }

    @Override
    public int ready(long now, int interest) {
        return established.isEmpty() ? 0 : interest & READ;
    }

    @Override
    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
    }

    /** What later connections inherit. */
    public void settings(TcpSettings newSettings) {
        settings = newSettings;
    }

    /** How many connections wait to be accepted. */
    public int waiting() {
        return established.size();
    }

    /** The connections that wait to be accepted. */
    public Stream<Endpoint> connections() {
        return established.stream();
    }

    /** The oldest connection that waits, or null. */
    public @Nullable Endpoint accept() {
        return established.poll();
    }

    /** Connections that were not accepted are reset. */
    public void close(long now) {
        open = false;
        watcher = Pollable.Watcher.NONE;
        binding.release();
        established.forEach(endpoint -> endpoint.abort(now));
        established.clear();
    }

    /**
     * Whether one more than the backlog waits to be accepted. Linux then drops what would begin or complete a handshake. Handshakes that
     * are under way do not count: if there are many, SYN cookies do without room for them.
     */
    boolean isFull() {
        return established.size() > backlog;
    }

    /** A connection takes part in the port. */
    Binding.Connection connectionBegins() {
        return binding.connectionBegins();
    }

    TcpSettings settings() {
        return settings;
    }

    /** A handshake has succeeded. */
    void complete(long now, ControlBlock block) {
        DeferredAccept deferred = block.outgoing().to.deferred;
        if (!open) {
            block.abort(now);
        } else if (deferred == null || !deferred.holds(now, this, block)) {
            established.add(new Endpoint(block));
            watcher.ready(Pollable.READ);
        }
    }
}
