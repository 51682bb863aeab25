package dev.detsim.net.jdk;

import dev.detsim.Command;
import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.DiskSpeed;
import dev.detsim.Exit;
import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Only the name of a node. */
public record FakeNode(String name) implements Node {
    @Override
    public InetAddress address() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node main(Main main) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node main(Class<?> mainClass, String... args) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node main(String mainClass, String... args) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node classPath(Path... entries) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node property(String key, String value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node command(String name, Command answer) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node variable(String name, String value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node clock(Duration ahead, int drift) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Fault fail(DiskError calls, double rate) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Fault fail(DiskError calls, double rate, Predicate<Path> files) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node disk(DiskSpeed speed) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node disk(DiskProfile profile) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node start() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void kill() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void powerOff() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void restart() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void pause() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void resume() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public <T> T call(Callable<T> function) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void stop(Duration patience) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node awaitPort(int port, Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Exit awaitExit(Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> Optional<T> peek(Callable<T> function) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Exit> exit() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node restarts(RestartPolicy when, Duration pause) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node disk(Node other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node quota(long bytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Node copyIn(Path real, Path to) {
        throw new UnsupportedOperationException();
    }
}
