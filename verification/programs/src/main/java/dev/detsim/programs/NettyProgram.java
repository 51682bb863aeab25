package dev.detsim.programs;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Netty's HTTP codecs on its selectors, at both ends. */
public final class NettyProgram implements Service {
    private static final int PORT = 8081;
    private static final int PATIENCE_MILLIS = 1000;

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws InterruptedException {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpServerCodec(), new HttpObjectAggregator(1024), new Square());
                    }
                }).bind(machine.host(), PORT).sync();
        return () -> stop(loops);
    }

    private static void stop(EventLoopGroup loops) {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()), hosts);
    }

    @Sharable
    private static final class Square extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            long number = Long.parseLong(request.uri().substring(1));
            byte[] body = Long.toString(number * number).getBytes(StandardCharsets.US_ASCII);
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK,
                    Unpooled.wrappedBuffer(body))).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private record Caller(EventLoopGroup loops, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws Exception {
            CompletableFuture<String> answer = new CompletableFuture<>();
            Channel channel = new Bootstrap().group(loops).channel(NioSocketChannel.class)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, PATIENCE_MILLIS).handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(1024),
                                    new Answer(answer));
                        }
                    }).connect(Service.turn(hosts, question), PORT).sync().channel();
            try {
                channel.writeAndFlush(
                        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/" + question));
                return answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
            } finally {
                channel.close();
            }
        }

        @Override
        public void close() {
            stop(loops);
        }
    }

    private static final class Answer extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final CompletableFuture<String> text;

        Answer(CompletableFuture<String> text) {
            this.text = text;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            text.complete(response.content().toString(StandardCharsets.US_ASCII));
        }
    }
}
