package dev.detsim.programs;

import java.util.List;
import org.jgroups.JChannel;

/** JGroups over UDP, as it comes: members find each other by multicast. */
public final class JGroupsUdpProgram extends JGroupsCluster {
    @Override
    JChannel member(Machine machine) throws Exception {
        return client(machine.hosts());
    }

    @Override
    JChannel client(List<String> hosts) throws Exception {
        JChannel channel = new JChannel("udp.xml");
        channel.getProtocolStack().getTransport().setBindAddress(address(hosts));
        return channel;
    }
}
