package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Pipe;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import sun.nio.ch.DetsimPipe;

/** The hooks of what Windows alone has. */
public final class DetsimWindowsHooks {
    /** {@code GENERIC_READ}, {@code READ_CONTROL}, {@code FILE_READ_ATTRIBUTES}, {@code SYNCHRONIZE}: all that only reads. */
    private static final int READING = 0x80000000 | 0x20000 | 0x80 | 0x100000;

    private DetsimWindowsHooks() {
    }

    /** {@code System.lineSeparator()}: nodes write what they write on Linux. */
    public static String lineSeparator(String machine) {
        return DetsimMode.inWorld() ? "\n" : machine;
    }

    /** {@code SelectorProviderImpl.openPipe()}. */
    public static Pipe pipe(Object provider) throws IOException {
        return new DetsimPipe((SelectorProvider) provider);
    }

    /** {@code UnixDomainSockets.generateTempName()}: what a server is bound to that names nothing. */
    public static UnixDomainSocketAddress socketName() {
        return UnixDomainSocketAddress.of("/tmp/socket_" + new SecureRandom().nextInt(Integer.MAX_VALUE));
    }

    /** {@code NativeThread.current()}: on Linux each thread has a number, and who closes a channel looks whether one uses it. */
    public static long thread(long real) {
        return real == 0 && DetsimMode.inWorld() ? 1 : real;
    }

    /** {@code ResolverConfigurationImpl.nameservers()}. */
    public static List<String> nameServers(Object configuration) {
        return new ArrayList<>(List.of("127.0.0.1"));
    }

    /** {@code ResolverConfigurationImpl.searchlist()}. */
    public static List<String> domains(Object configuration) {
        return new ArrayList<>();
    }

    /** {@code run()} of a thread that would wait for changes of the machine. */
    public static void ended(Object thread) {
        // It has nothing to do.
    }

    /** The name of a file that is about to change. */
    public static @Nullable String changed(@Nullable String name) {
        if (DetsimMode.inWorld()) {
            DetsimFileHooks.disks();
        }
        return name;
    }

    /** The access that is asked for when a file is opened. */
    public static int access(int wanted) {
        if ((wanted & ~READING) != 0) {
            changed(null);
        }
        return wanted;
    }
}
