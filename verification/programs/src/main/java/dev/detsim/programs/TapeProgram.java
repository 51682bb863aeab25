package dev.detsim.programs;

import com.squareup.tape2.QueueFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A queue in a file that is used as a ring, by Tape. */
public final class TapeProgram implements Store {
    @Override
    public Numbers open(Path directory) throws IOException {
        return new Ring(new QueueFile.Builder(directory.resolve("numbers.tape").toFile()).build());
    }

    /** A queue of elements, each a number and as many bytes. */
    private record Ring(QueueFile queue) implements Numbers {
        @Override
        public void add(long number) throws IOException {
            queue.add(ByteBuffer.allocate(Long.BYTES + 10 * (int) number).putLong(number).array());
        }

        @Override
        public void removeFirst() throws IOException {
            queue.remove();
        }

        @Override
        public List<Long> all() {
            List<Long> numbers = new ArrayList<>();
            queue.forEach(element -> numbers.add(ByteBuffer.wrap(element).getLong()));
            return numbers;
        }

        @Override
        public void close() throws IOException {
            queue.close();
        }
    }
}
