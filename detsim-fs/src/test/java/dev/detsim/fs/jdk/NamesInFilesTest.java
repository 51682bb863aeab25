package dev.detsim.fs.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.fs.model.HostEntry;
import dev.detsim.fs.model.HostTree;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NamesInFilesTest {
    /** A machine on which everything is a link into /private, as /etc and /tmp are on macOS. */
    private static final class Links implements HostTree {
        @Override
        public HostEntry look(String path) {
            return new HostEntry.HostLink("private" + path);
        }

        @Override
        public String[] list(String path) {
            return new String[0];
        }

        @Override
        public int read(String path, long position, byte[] to, int length) {
            return 0;
        }
    }

    @Test
    @SuppressWarnings("NullAway") // no file with names is read
    void theLinksOfMacOsAreDirectoriesForNodes() {
        var tree = new NamesInFiles(new Links(), null, null);

        assertThat(Stream.of("/etc", "/tmp", "/var").map(tree::look)).containsOnly(HostEntry.DIRECTORY);
        assertThat(tree.look("/home")).isInstanceOf(HostEntry.HostLink.class);
    }
}
