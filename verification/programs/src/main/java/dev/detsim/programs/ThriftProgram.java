package dev.detsim.programs;

import java.util.List;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.server.TServer;
import org.apache.thrift.server.TThreadPoolServer;
import org.apache.thrift.transport.TServerSocket;
import org.apache.thrift.transport.TSocket;

/** Thrift's server with a pool of threads, and three clients that call it at once. */
public final class ThriftProgram implements Program {
    @Override
    public String run(long seed) throws Exception {
        TServerSocket socket = new TServerSocket(0);
        TServer server = new TThreadPoolServer(new TThreadPoolServer.Args(socket).processor(ThriftProgram::square));
        Thread thread = new Thread(server::serve);
        thread.start();
        int port = socket.getServerSocket().getLocalPort();
        List<List<Long>> answers = Crew.all(3, member -> call(port, seed + member));
        server.stop();
        thread.join();
        return answers.toString();
    }

    private static List<Long> call(int port, long number) throws TException {
        try (TSocket socket = new TSocket("127.0.0.1", port)) {
            socket.open();
            TProtocol protocol = new TBinaryProtocol(socket);
            return List.of(ask(protocol, number), ask(protocol, -number - 1));
        }
    }

    private static long ask(TProtocol protocol, long number) throws TException {
        write(protocol, TMessageType.CALL, number);
        return read(protocol);
    }

    /** What the server does with a call. */
    private static void square(TProtocol in, TProtocol out) throws TException {
        long number = read(in);
        write(out, TMessageType.REPLY, number * number);
    }

    private static void write(TProtocol protocol, byte type, long number) throws TException {
        protocol.writeMessageBegin(new TMessage("square", type, 1));
        protocol.writeI64(number);
        protocol.writeMessageEnd();
        protocol.getTransport().flush();
    }

    private static long read(TProtocol protocol) throws TException {
        protocol.readMessageBegin();
        long number = protocol.readI64();
        protocol.readMessageEnd();
        return number;
    }
}
