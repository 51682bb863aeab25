package java.lang;

import java.lang.invoke.MethodHandle;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;

/** The hooks of {@code NetworkInterface}. Each simulated host has a loopback interface, and one with its address. */
public final class DetsimNetworkInterfaceHooks {
    private static final String LOOPBACK = "lo";
    private static final String NETWORK = "eth0";
    private static final int LOOPBACK_MTU = 65_536;
    private static final int NETWORK_MTU = 1_500;
    private static final byte[] LOCAL = {127, 0, 0, 1};
    /** The first bytes of a hardware address that no manufacturer uses; the host's IPv4 address follows. */
    private static final byte[] PRIVATE = {2, 0};

    private DetsimNetworkInterfaceHooks() {
    }

    /** The private constructors and fields, looked up when the first interface is needed. */
    private static final class Parts {
        static final Unsafe U = Unsafe.getUnsafe();
        static final long DISPLAY_NAME = U.objectFieldOffset(NetworkInterface.class, "displayName");
        static final long BINDINGS = U.objectFieldOffset(NetworkInterface.class, "bindings");
        static final long CHILDREN = U.objectFieldOffset(NetworkInterface.class, "childs");
        static final long ADDRESS = U.objectFieldOffset(InterfaceAddress.class, "address");
        static final long BROADCAST = U.objectFieldOffset(InterfaceAddress.class, "broadcast");
        static final long MASK_LENGTH = U.objectFieldOffset(InterfaceAddress.class, "maskLength");
        static final MethodHandle MAKE;

        static {
            DetsimMode.enterReal();
            try {
                MAKE = DetsimMembers.constructor("java.net.NetworkInterface",
                        "(Ljava/lang/String;I[Ljava/net/InetAddress;)V");
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    private static NetworkInterface make(String name, int index, InetAddress broadcast, InetAddress... assigned) {
        InetAddress[] addresses = DetsimNetHooks.usable(assigned);
        try {
            NetworkInterface made = (NetworkInterface) Parts.MAKE.invokeExact(name, index, addresses);
            Parts.U.putReference(made, Parts.DISPLAY_NAME, name);
            Parts.U.putReference(made, Parts.CHILDREN, new NetworkInterface[0]);
            InterfaceAddress[] bindings = new InterfaceAddress[addresses.length];
            for (int i = 0; i < bindings.length; i++) {
                bindings[i] = binding(addresses[i], broadcast);
            }
            Parts.U.putReference(made, Parts.BINDINGS, bindings);
            return made;
        } catch (Throwable e) {
            throw new InternalError(e);
        }
    }

    private static InterfaceAddress binding(InetAddress address, InetAddress broadcast)
            throws InstantiationException {
        boolean four = address instanceof Inet4Address;
        InterfaceAddress binding = (InterfaceAddress) Parts.U.allocateInstance(InterfaceAddress.class);
        Parts.U.putReference(binding, Parts.ADDRESS, address);
        Parts.U.putReference(binding, Parts.BROADCAST, four ? broadcast : null);
        Parts.U.putShort(binding, Parts.MASK_LENGTH, (short) (four ? 8 : 64));
        return binding;
    }

    private static List<NetworkInterface> all() {
        try {
            InetAddress host = DetsimWorld.current().network().localHost();
            InetAddress broadcast = InetAddress.getByAddress(new byte[] {host.getAddress()[0], -1, -1, -1});
            return List.of(make(NETWORK, 2, broadcast, DetsimWorld.current().network().addresses()),
                    make(LOOPBACK, 1, null, InetAddress.getByAddress("localhost", LOCAL),
                            InetAddress.ofLiteral("::1")));
        } catch (UnknownHostException e) {
            throw new InternalError(e);
        }
    }

    // looking for interfaces

    /** {@code getNetworkInterfaces}. */
    public static Enumeration<NetworkInterface> interfaces() {
        return Collections.enumeration(all());
    }

    /** {@code networkInterfaces}. */
    public static Stream<NetworkInterface> stream() {
        return all().stream();
    }

    /** {@code getByName}. */
    public static NetworkInterface byName(String name) {
        Objects.requireNonNull(name);
        return all().stream().filter(i -> i.getName().equals(name)).findFirst().orElse(null);
    }

    /** {@code getByIndex}. */
    public static NetworkInterface byIndex(int index) {
        if (index < 0) {
            throw new IllegalArgumentException("Interface index can't be negative");
        }
        return all().stream().filter(i -> i.getIndex() == index).findFirst().orElse(null);
    }

    /** {@code isBoundInetAddress(InetAddress)}: the JDK asks which loopback address there is. */
    public static boolean isBound(InetAddress address) {
        return byAddress(address) != null;
    }

    /** {@code getByInetAddress}. */
    public static NetworkInterface byAddress(InetAddress address) {
        Objects.requireNonNull(address);
        if (!(address instanceof Inet4Address || address instanceof Inet6Address)) {
            throw new IllegalArgumentException("invalid address type");
        }
        return all().stream().filter(i -> i.inetAddresses().anyMatch(address::equals)).findFirst()
                .orElse(null);
    }

    /** The number of the interface with this IPv4 address. */
    static int indexOf(int address) {
        return address >>> 24 == LOCAL[0] ? 1 : 2;
    }

    /** The IPv4 address of the interface with this number; 0 if there is none. */
    static int addressOf(int index) {
        int sum = 0;
        NetworkInterface i = index == 0 ? null : byIndex(index);
        for (byte b : i == null ? new byte[0] : i.getInterfaceAddresses().getFirst().getAddress().getAddress()) {
            sum = sum << 8 | b & 0xff;
        }
        return sum;
    }

    // asking one

    /** {@code isLoopback}. */
    public static boolean isLoopback(NetworkInterface of) {
        return of.getName().equals(LOOPBACK);
    }

    /** {@code isUp}. */
    public static boolean isUp(Object of) {
        return true;
    }

    /** {@code isPointToPoint}. */
    public static boolean isPointToPoint(Object of) {
        return false;
    }

    /** {@code supportsMulticast}: as Linux says, though loopback carries it. */
    public static boolean supportsMulticast(NetworkInterface of) {
        return !isLoopback(of);
    }

    /** {@code getMTU}. */
    public static int mtu(NetworkInterface of) {
        return isLoopback(of) ? LOOPBACK_MTU : NETWORK_MTU;
    }

    /** {@code getHardwareAddress}: another one for each host. */
    public static byte[] hardwareAddress(NetworkInterface of) {
        if (isLoopback(of)) {
            return null;
        }
        byte[] host = of.getInterfaceAddresses().getFirst().getAddress().getAddress();
        return new byte[] {PRIVATE[0], PRIVATE[1], host[0], host[1], host[2], host[3]};
    }
}
