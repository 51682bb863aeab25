package dev.detsim.fs.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InotifyTest {
    @Test
    void aDirectoryThatIsRegisteredTwiceKeepsNoWatcherAfterTheWatchEnds() {
        var directory = new Directory(1, 0755, 0, null);
        var inotify = new Inotify();
        int watch = inotify.add(directory, Inotify.CREATE);
        assertThat(inotify.add(directory, Inotify.DELETE)).isEqualTo(watch);
        assertThat(inotify.remove(watch)).isZero();
        assertThat(directory.watchers()).isEmpty();
    }
}
