package dev.detsim.programs;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** gRPC: a call that is tried again by itself, and a stream in both directions. */
public final class GrpcProgram implements Service {
    private static final int PORT = 50051;
    private static final MethodDescriptor<BigInteger, BigInteger> SQUARE = method(MethodType.UNARY, "Square");
    private static final MethodDescriptor<BigInteger, BigInteger> SUMS = method(MethodType.BIDI_STREAMING, "Sums");
    private static final Map<String, ?> RETRIES = Map.of("methodConfig",
            List.of(Map.of("name", List.of(Map.of("service", "Numbers")), "retryPolicy",
                    Map.of("maxAttempts", 4.0, "initialBackoff", "0.05s", "maxBackoff", "1s", "backoffMultiplier", 2.0,
                            "retryableStatusCodes", List.of("UNAVAILABLE")))));

    private static MethodDescriptor<BigInteger, BigInteger> method(MethodType type, String name) {
        return MethodDescriptor.<BigInteger, BigInteger>newBuilder().setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName("Numbers", name))
                .setRequestMarshaller(new Bytes()).setResponseMarshaller(new Bytes()).build();
    }

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException {
        Set<BigInteger> seen = ConcurrentHashMap.newKeySet();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(machine.host(), PORT))
                .addService(ServerServiceDefinition.builder("Numbers")
                        .addMethod(SQUARE, ServerCalls.asyncUnaryCall((number, answer) -> square(seen, number, answer)))
                        .addMethod(SUMS, ServerCalls.asyncBidiStreamingCall(Sums::new)).build())
                .build().start();
        return () -> server.shutdown().awaitTermination();
    }

    /** Refuses each number once. */
    private static void square(Set<BigInteger> seen, BigInteger number, StreamObserver<BigInteger> answer) {
        if (seen.add(number)) {
            answer.onError(Status.UNAVAILABLE.asException());
        } else {
            answer.onNext(number.multiply(number));
            answer.onCompleted();
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(hosts.stream().map(host -> NettyChannelBuilder.forAddress(host, PORT).usePlaintext()
                .defaultServiceConfig(RETRIES).enableRetry().build()).toList());
    }

    private record Caller(List<ManagedChannel> channels) implements Client {
        @Override
        public String ask(long question) throws Exception {
            ManagedChannel channel = channels.get((int) (question % channels.size()));
            BigInteger square =
                    ClientCalls.blockingUnaryCall(channel, SQUARE, patience(), BigInteger.valueOf(question));
            return square + " " + sums(channel, question);
        }

        private static CallOptions patience() {
            return CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS);
        }

        private static List<BigInteger> sums(ManagedChannel channel, long question) throws Exception {
            Answers answers = new Answers(new ArrayList<>(), new CompletableFuture<>());
            StreamObserver<BigInteger> numbers =
                    ClientCalls.asyncBidiStreamingCall(channel.newCall(SUMS, patience()), answers);
            for (int i = 0; i < 3; i++) {
                numbers.onNext(BigInteger.valueOf(question + i));
            }
            numbers.onCompleted();
            return answers.all().get();
        }

        @Override
        public void close() {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    /** What a stream brings, all at once when it ends. */
    private record Answers(List<BigInteger> soFar, CompletableFuture<List<BigInteger>> all)
            implements
                StreamObserver<BigInteger> {
        @Override
        public void onNext(BigInteger number) {
            soFar.add(number);
        }

        @Override
        public void onError(Throwable failure) {
            all.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            all.complete(soFar);
        }
    }

    /** Answers each number with the sum so far. */
    private static final class Sums implements StreamObserver<BigInteger> {
        private final StreamObserver<BigInteger> answers;
        private BigInteger sum = BigInteger.ZERO;

        Sums(StreamObserver<BigInteger> answers) {
            this.answers = answers;
        }

        @Override
        public void onNext(BigInteger number) {
            sum = sum.add(number);
            answers.onNext(sum);
        }

        @Override
        public void onError(Throwable failure) {
            // The client has gone.
        }

        @Override
        public void onCompleted() {
            answers.onCompleted();
        }
    }

    private static final class Bytes implements Marshaller<BigInteger> {
        @Override
        public InputStream stream(BigInteger number) {
            return new ByteArrayInputStream(number.toByteArray());
        }

        @Override
        public BigInteger parse(InputStream stream) {
            try {
                return new BigInteger(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
