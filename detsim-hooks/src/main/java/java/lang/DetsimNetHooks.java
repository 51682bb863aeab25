package java.lang;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/**
 * The hooks of sockets and host names. They stand where methods of the JDK begin; outside a world they return null, and
 * the method goes on.
 */
public final class DetsimNetHooks {
    private static final int ECHO = 7;
    private static final String PREFERS_IPV4 = "java/net/InetAddress.PREFER_IPV4_STACK_VALUE";

    private DetsimNetHooks() {
    }

    /** {@code SocketImpl.createPlatformSocketImpl}. */
    public static SocketImpl socketImpl(boolean server) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? null : w.network().socketImpl(server);
    }

    /** Returns whether the calling process has turned IPv6 off. Like the JDK, it reads the property at its first use of the network. */
    public static boolean isIPv4Only() {
        DetsimWorld w = DetsimWorld.current();
        return w != null && Boolean.TRUE.equals(DetsimJdkStaticHooks.special(null, PREFERS_IPV4));
    }

    /** Returns the addresses that the calling process can use. */
    static InetAddress[] usable(InetAddress... addresses) {
        return isIPv4Only() ? Stream.of(addresses).filter(Inet4Address.class::isInstance).toArray(InetAddress[]::new)
                : addresses;
    }

    // names

    /** {@code InetAddress.getAddressesFromNameService}, which is asked for what the process does not remember. */
    public static InetAddress[] lookup(String host) throws UnknownHostException {
        DetsimWorld w = DetsimWorld.current();
        InetAddress[] found = w == null ? null : usable(w.network().lookup(host));
        if (found != null && found.length == 0) {
            throw new UnknownHostException(host.concat(": No address associated with hostname"));
        }
        return found;
    }

    /** {@code InetAddress.getHostFromNameService}. */
    public static String hostName(InetAddress address) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? null : w.network().hostName(address);
    }

    /** {@code InetAddressImpl.getLocalHostName}: the name that {@code InetAddress.getLocalHost} looks up. */
    public static String localHostName(String name) throws UnknownHostException {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? name : w.network().localHost().getHostName();
    }

    /**
     * {@code InetAddress.isReachable}: as a JVM that may send no ICMP, it knocks at the echo port. Who refuses is there.
     */
    public static boolean isReachable(InetAddress address, Object networkInterface, int ttl, int timeout)
            throws IOException {
        if (ttl < 0 || timeout < 0) {
            throw new IllegalArgumentException((ttl < 0 ? "ttl" : "timeout") + " can't be negative");
        }
        try (Socket knock = new Socket()) {
            knock.connect(new InetSocketAddress(address, ECHO), Math.max(1, timeout));
            return true;
        } catch (ConnectException e) {
            return e.getMessage().startsWith("Connection refused");
        } catch (SocketTimeoutException | NoRouteToHostException e) {
            return false;
        } catch (SocketException e) {
            if (address instanceof Inet4Address) {
                throw e;
            }
            return false; // The host has no IPv6 address, or the process has turned IPv6 off.
        }
    }
}
