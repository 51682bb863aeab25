package dev.detsim.net.call;

import dev.detsim.core.driver.Host;
import dev.detsim.net.protocol.FrameReader;
import dev.detsim.net.protocol.Protocol.Side;
import dev.detsim.net.protocol.Protocols;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connections of a world get a {@link CallProxy}. HTTP/2 always gets one, because its headers cannot be decoded from the middle
 * of a connection. Any other connection gets one only if the test has a script.
 */
public final class CallProxies {
    private final CallScript script;
    private final Protocols protocols;

    /** Why a connection gets a proxy. */
    public enum Need {
        /** It begins as HTTP/2. */
        HTTP2,
        /** The script may select its calls. */
        SCRIPT,
        /** The same, but it has carried bytes before the script was turned on. */
        LATE_SCRIPT
    }

    /** Creates the factory of a world. */
    public CallProxies(CallScript script, Protocols protocols) {
        this.script = script;
        this.protocols = protocols;
    }

    /** Returns why a connection needs a proxy from this write on; null if it needs none. {@code isFirst} counts both directions. */
    public @Nullable Need need(Side sender, boolean isFirst, byte[] bytes, int offset, int length) {
        if (isFirst && FrameReader.opens(sender, bytes, offset, length)) {
            return Need.HTTP2;
        } else if (!script.isOn() || length == 0) {
            return null;
        }
        return isFirst ? Need.SCRIPT : sender == Side.CLIENT ? Need.LATE_SCRIPT : null;
    }

    /** Returns the proxy for a connection between the hosts with these numbers. */
    public CallProxy open(Need need, int client, int server, Outlet fromClient, Outlet fromServer) {
        List<Host> hosts = script.context.hosts();
        var connection = new Connection(hosts.get(client), hosts.get(server), fromClient, fromServer);
        return need == Need.HTTP2 ? new GrpcProxy(script, connection)
                : new StreamProxy(script, connection, protocols, need == Need.LATE_SCRIPT);
    }
}
