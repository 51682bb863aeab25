package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;
import static dev.detsim.tests.net.Channels.read;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/** What {@code Pipe} does. */
class PipeTwinsTest {
    @TwinTest
    void bytesGoFromSinkToSource(Seen seen) throws Exception {
        Pipe pipe = Pipe.open();
        Other writer = Other.does(() -> {
            for (int i = 0; i < 100; i++) {
                pipe.sink().write(ByteBuffer.allocate(1999));
            }
            pipe.sink().write(bytes("end"));
            pipe.sink().close();
        });
        seen.answer(read(pipe.source(), 199_900).length());
        seen.answer(read(pipe.source(), 10));
        seen.answer(pipe.source().read(ByteBuffer.allocate(1)));
        writer.join();
        pipe.source().close();
    }

    @TwinTest
    void sixteenPages(Seen seen) throws Exception {
        for (int size : new int[] {1000, 4096, 5000, 1 << 17}) {
            Pipe pipe = Pipe.open();
            pipe.sink().configureBlocking(false);
            long sum = 0;
            for (int n = 1; n > 0; sum += n) {
                n = pipe.sink().write(ByteBuffer.allocate(size));
            }
            seen.answer(sum);
            pipe.source().read(ByteBuffer.allocate(3000));
            seen.answer(pipe.sink().write(ByteBuffer.allocate(10)));
            pipe.source().read(ByteBuffer.allocate(1096));
            seen.answer(pipe.sink().write(ByteBuffer.allocate(10)));
            pipe.sink().close();
            pipe.source().close();
        }
    }

    @TwinTest
    void brokenPipe(Seen seen) throws Exception {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        seen.answer(of(() -> pipe.sink().write(bytes("x"))));
        pipe.sink().close();
    }

    @TwinTest
    void selectorsSeeBothEnds(Seen seen) throws Exception {
        Pipe pipe = Pipe.open();
        try (Selector selector = Selector.open()) {
            pipe.source().configureBlocking(false);
            pipe.sink().configureBlocking(false);
            SelectionKey source = pipe.source().register(selector, SelectionKey.OP_READ);
            SelectionKey sink = pipe.sink().register(selector, SelectionKey.OP_WRITE);
            seen.answer(selector.select() + " " + sink.readyOps());
            pipe.sink().write(bytes("x"));
            selector.selectedKeys().clear();
            seen.answer(selector.select() + " " + source.readyOps() + " " + sink.readyOps());
            pipe.sink().close();
            selector.selectNow();
            seen.answer(pipe.source().read(ByteBuffer.allocate(5)));
            selector.selectedKeys().clear();
            seen.answer(selector.select() + " " + source.readyOps());
            seen.answer(pipe.source().read(ByteBuffer.allocate(5)));
        }
        pipe.source().close();
    }
}
