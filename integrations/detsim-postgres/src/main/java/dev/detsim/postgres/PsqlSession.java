package dev.detsim.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.detsim.Sim;
import dev.detsim.postgres.server.Cluster;
import dev.detsim.postgres.server.Psql;
import dev.detsim.servers.common.RealCalls;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs an init script with the real {@code psql}, over simulated connections. */
final class PsqlSession {
    /** The commands that touch no file, program or other server. A backslash in their arguments could begin another command. */
    private static final String LOCAL_COMMAND =
            "\\\\((un)?set|echo|warn|if|elif|else|endif|encoding|gset|(un)?restrict|timing|x)"
                    + "(\\s[^`\\\\]*)?|\\\\(gexec|g|q|quit)\\s*;?|\\\\c(onnect)?\\s+(\"[^\"=/`\\\\]+\"|[\\w$-]+)\\s*;?";
    /** A dump has these lines, which an older {@code psql} rejects. They only forbid other commands. */
    private static final String RESTRICTION = "\\\\(un)?restrict \\w+";
    /** The types of the client's messages that the server does not answer. */
    private static final String UNANSWERED = "dXPBDECH";
    private static final int AUTHENTICATED = 0;
    private static final int SASL_FINAL = 12;

    private final RealCalls real;
    private final Psql psql;

    private PsqlSession(RealCalls real, Psql psql) {
        this.real = real;
        this.psql = psql;
    }

    /** Throws if a script has a command that would act on this machine, instead of the container. */
    static void check(String script) {
        for (var command : ContainerScriptParser.parse(script)) {
            if (command.text().startsWith("\\") && !command.text().matches(LOCAL_COMMAND)) {
                throw new UnsupportedFeature("psql command", command.text());
            }
        }
    }

    /** Runs a script whose bytes are given as ISO 8859-1. */
    static void run(Sim sim, Postgres db, Cluster cluster, String path, String script)
            throws IOException, SQLException {
        RealCalls real = ServerNode.realCalls(sim);
        Psql psql = real.get(() -> new Psql(cluster, withoutRestrictions(script).getBytes(ISO_8859_1)));
        sim.onEnd(psql::close);
        var session = new PsqlSession(real, psql);
        for (Optional<Psql.Message> first = real.get(psql::next); first.isPresent();) {
            try (var socket = new Socket(db.node().name(), db.port())) {
                first = session.relay(first.get(), socket);
            }
        }
        Optional<String> error = real.get(psql::error);
        if (error.isPresent()) {
            throw new SQLException(ContainerScript.failure(db, path) + error.get());
        }
    }

    /** Leaves such a line alone if it occurs only in strings or rows. */
    private static String withoutRestrictions(String script) {
        String rest = script;
        for (var command : ContainerScriptParser.parse(script)) {
            if (command.text().matches(RESTRICTION)) {
                rest = rest.replaceAll("(?m)^" + Pattern.quote(command.text()) + "$", "");
            }
        }
        return rest;
    }

    /** Serves one connection, and returns the first message of the next. */
    private Optional<Psql.Message> relay(Psql.Message first, Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        var answers = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        Optional<Psql.Message> next = Optional.of(first);
        do {
            byte[] bytes = new byte[next.get().bytes().remaining()];
            next.get().bytes().get(bytes);
            socket.getOutputStream().write(bytes);
            if (next.get().isFirst() || UNANSWERED.indexOf(bytes[0]) < 0) {
                relayAnswer(answers);
            }
            next = real.get(psql::next);
        } while (next.isPresent() && !next.get().isFirst());
        return next;
    }

    /** Passes on messages until the server waits for a query, the rows of a {@code COPY}, or a password. */
    private void relayAnswer(DataInputStream answers) throws IOException {
        for (int type = answers.read(); type >= 0; type = answers.read()) {
            int length = answers.readInt();
            var message = ByteBuffer.allocate(1 + length).put((byte) type).putInt(length)
                    .put(answers.readNBytes(length - Integer.BYTES)).flip();
            int request = type == 'R' ? message.getInt(1 + Integer.BYTES) : AUTHENTICATED;
            real.get(() -> psql.reply(message));
            if (type == 'Z' || type == 'G' || (request != AUTHENTICATED && request != SASL_FINAL)) {
                return;
            }
        }
        real.get(psql::hangUp);
    }
}
