package com.example.settings;

import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.util.function.UnaryOperator;

/**
 * Keeps one setting in memory. The primary numbers the changes, and copies each to the host {@code backup} before it confirms it.
 *
 * <p>The system property {@code settings.bug} plants a bug: the backup then applies the copies in the order of their arrival, and not of their
 * versions.
 */
public final class SettingsServer {
    private final Settings backup = new Settings("backup");
    private long version;
    private String value = "";

    private SettingsServer() {
    }

    /** Serves until the process ends. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var server = new SettingsServer();
        Grpc.newServerBuilderForPort(Settings.PORT, InsecureServerCredentials.create())
                .addService(ServerServiceDefinition.builder("Settings").addMethod(Settings.SET, handler(server::set))
                        .addMethod(Settings.GET, handler(request -> server.get()))
                        .addMethod(Settings.COPY, handler(server::copy)).build())
                .build().start().awaitTermination();
    }

    private String set(String next) {
        long number;
        synchronized (this) {
            number = ++version;
            value = next;
        }
        backup.copy(number, next);
        return "";
    }

    private synchronized String copy(String request) {
        String[] parts = request.split(" ", 2);
        long number = Long.parseLong(parts[0]);
        if (number > version || Boolean.getBoolean("settings.bug")) {
            version = number;
            value = parts[1];
        }
        return "";
    }

    private synchronized String get() {
        return value;
    }

    private static ServerCallHandler<String, String> handler(UnaryOperator<String> method) {
        return ServerCalls.asyncUnaryCall((request, reply) -> {
            try {
                reply.onNext(method.apply(request));
                reply.onCompleted();
            } catch (StatusRuntimeException e) {
                reply.onError(e);
            }
        });
    }
}
