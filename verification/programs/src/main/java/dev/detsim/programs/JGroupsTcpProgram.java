package dev.detsim.programs;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCPPING;

/** JGroups over TCP: members know each other's addresses. */
public final class JGroupsTcpProgram extends JGroupsCluster {
    private static final int PORT = 7800;

    @Override
    JChannel member(Machine machine) throws Exception {
        return channel(InetAddress.getByName(machine.host()), machine.hosts());
    }

    @Override
    JChannel client(List<String> hosts) throws Exception {
        return channel(address(hosts), hosts);
    }

    private static JChannel channel(InetAddress address, List<String> hosts) throws Exception {
        JChannel channel = new JChannel("tcp.xml");
        channel.getProtocolStack().getTransport().setBindAddress(address);
        TCPPING others = channel.getProtocolStack().findProtocol(TCPPING.class);
        others.setInitialHosts(hosts.stream().map(host -> new InetSocketAddress(host, PORT)).toList());
        return channel;
    }
}
