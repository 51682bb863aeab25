package dev.detsim.net.jdk;

import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.Names;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.driver.Host;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.rule.Latency;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Host names: those that a test has set, those of the nodes, and {@code localhost}. What the JDK remembers is not asked for here. */
public final class HostNames implements Names {
    private static final String LOCALHOST = "localhost";
    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private final DriverContext context;
    private final OpenSockets sockets;
    private final Draws draws;
    private final Map<String, List<InetAddress>> records = new LinkedHashMap<>();
    private final List<Delay> delays = new ArrayList<>();
    /** The calls of {@link #failure} before the first question to a name server; null after it. */
    private @Nullable List<ScriptedCall> unmet = new ArrayList<>();
    private final List<Duration> failures = new ArrayList<>();

    private record Delay(Latency latency, Optional<ScriptedCall> call) {
    }

    /** The names in {@code context}'s world. */
    public HostNames(DriverContext context, OpenSockets sockets) {
        this.context = context;
        this.sockets = sockets;
        draws = context.draws("names");
    }

    /** All addresses of {@code name}, IPv4 first as glibc sorts them; an address as text is its own. */
    public InetAddress[] lookup(String name) throws UnknownHostException {
        if (name.equalsIgnoreCase(LOCALHOST)) {
            return new InetAddress[] {InetAddress.getByAddress(name, LOOPBACK)};
        }
        List<InetAddress> found = HostsFile.addresses(name);
        if (found.isEmpty()) {
            if (parsed(name) == null) {
                askServer(name);
            }
            found = addresses(name);
        }
        InetAddress[] named = new InetAddress[found.size()];
        for (int i = 0; i < named.length; i++) {
            named[i] = InetAddress.getByAddress(name, found.get(i).getAddress());
        }
        return named;
    }

    /** Applies the faults of the name service. */
    private void askServer(String name) throws UnknownHostException {
        if (context.calls().failsAnyCall() && !isOwnName(name)
                && sockets.errorOf(SystemCall.RESOLVE, "of " + name, Calls.Peer.NONE).isPresent()) {
            throw new UnknownHostException(name + ": " + CallError.EAI_AGAIN.message());
        }
        if (unmet != null) {
            unmet.forEach(ScriptedCall::met);
            unmet = null;
        }
        for (Delay delay : List.copyOf(delays)) {
            delay.call.ifPresent(ScriptedCall::met);
            context.work(() -> delay.latency.draw(draws));
        }
        if (!failures.isEmpty()) {
            context.work(() -> failures.getFirst().toNanos());
            throw new UnknownHostException(name + ": Temporary failure in name resolution");
        }
    }

    /** A machine's own name is normally in its {@code /etc/hosts}, so only the test's own faults affect it. */
    private boolean isOwnName(String name) {
        return context.process().host().name().equalsIgnoreCase(name);
    }

    private List<InetAddress> addresses(String name) throws UnknownHostException {
        List<InetAddress> set = records.get(name.toLowerCase(Locale.ROOT));
        Host host = hostNamed(name);
        return set != null ? set : host == null ? List.of(literal(name)) : sockets.host(host).addresses();
    }

    /** Whatever the case of its letters, as in DNS (RFC 4343); but if two names differ in nothing else, they are two. */
    private @Nullable Host hostNamed(String name) {
        Host exactly = context.hostNamed(name);
        return exactly != null ? exactly
                : context.hosts().stream().filter(host -> host.name().equalsIgnoreCase(name)).findFirst().orElse(null);
    }

    /** The name of an address, or the address as text if it has none. */
    public String nameOf(InetAddress address) {
        return HostsFile.name(address).orElseGet(() -> simulatedName(address));
    }

    private String simulatedName(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return LOCALHOST;
        }
        Host host = sockets.hostAt(address);
        return host != null ? host.name()
                : records.entrySet().stream().filter(each -> each.getValue().contains(address)).map(Map.Entry::getKey)
                        .findFirst().orElse(address.getHostAddress());
    }

    /** The host of the calling process. */
    public InetAddress localHost() {
        return context.process().host().address();
    }

    private InetAddress literal(String text) throws UnknownHostException {
        InetAddress address = parsed(text);
        if (address == null) {
            sockets.servers().miss(text);
            throw new UnknownHostException(text + ": Name or service not known");
        }
        return address;
    }

    /** The address that a text is, or null if it is none. */
    static @Nullable InetAddress parsed(String text) {
        if (!text.contains(":") && (text.isEmpty() || !Character.isDigit(text.charAt(0)))) {
            return null; // Most names are refused without the cost of an exception.
        }
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    @Override
    public void set(String name, String... addresses) {
        requireNonNull(name, "host name [null]: expected a name, such as db.example.com");
        if (name.equalsIgnoreCase(LOCALHOST) || parsed(name) != null) {
            throw new IllegalArgumentException("host name [" + name + "]: expected a name that a name server answers,"
                    + " such as db.example.com; make your program use such a name");
        }
        if (addresses.length == 0) {
            throw new IllegalArgumentException(
                    "host name [" + name + "] has no address: expected at least one IP address or node name");
        }
        if (records.containsKey(name.toLowerCase(Locale.ROOT)) || context.hostNamed(name) != null) {
            context.impacts().addMomentary("change of the address of " + name, FaultImpacts.EVERYWHERE);
        }
        records.put(name.toLowerCase(Locale.ROOT), Stream.of(addresses).flatMap(each -> resolved(name, each))
                .sorted(Comparator.comparing(Inet6Address.class::isInstance)).toList());
    }

    private Stream<InetAddress> resolved(String name, String address) {
        Host host = hostNamed(address);
        InetAddress literal = host == null ? parsed(address) : null;
        if (host == null && literal == null) {
            throw new IllegalArgumentException("address [" + address + "] of host name [" + name
                    + "]: expected an IP address such as 10.0.0.7, or the name of a node");
        }
        return host == null ? Stream.of(literal) : sockets.host(host).addresses().stream();
    }

    @Override
    public void remove(String name) {
        records.remove(name.toLowerCase(Locale.ROOT));
    }

    @Override
    public Fault failure(Duration after) {
        Duration patience = Duration.ofNanos(after.toNanos());
        failures.add(patience);
        context.impacts().addMomentary("failure of name lookups", FaultImpacts.EVERYWHERE);
        ScriptedCall.current(context, "failure").ifPresent(unmet == null ? ScriptedCall::met : unmet::add);
        return () -> failures.removeIf(each -> each == patience);
    }

    @Override
    public Fault slow(Duration least, Duration most) {
        Delay delay =
                new Delay(new Latency.Uniform(least.toNanos(), most.toNanos()), ScriptedCall.current(context, "slow"));
        delays.add(delay);
        context.impacts().addMomentary("delay of name lookups", FaultImpacts.EVERYWHERE);
        return () -> delays.removeIf(each -> each == delay);
    }
}
