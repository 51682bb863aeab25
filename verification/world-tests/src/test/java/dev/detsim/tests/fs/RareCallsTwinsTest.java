package dev.detsim.tests.fs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.Internals;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** System calls that few programs make: owners, attributes of links, mounts, devices and direct I/O. */
@EnabledOnOs(OS.LINUX)
class RareCallsTwinsTest {
    private static final String DISPATCHER = "sun.nio.fs.UnixNativeDispatcher";
    private final Home home = new Home();

    @TwinTest(seeds = 1)
    void ownersAndGroups(Seen seen) throws IOException {
        Path file = Files.createFile(home.resolve("file"));
        Path dangling = Files.createSymbolicLink(home.resolve("dangling"), Path.of("missing"));
        PosixFileAttributes own = Files.readAttributes(file, PosixFileAttributes.class);
        for (Path path : List.of(file, dangling, home.resolve("missing"), file.resolve("below"))) {
            seen.answer(home.message(() -> Files.setOwner(path, own.owner()).getFileName()));
            seen.answer(home
                    .message(() -> Files.setAttribute(path, "posix:group", own.group(), NOFOLLOW_LINKS).getFileName()));
        }
        seen.answer(Files.getOwner(file).equals(own.owner()));
    }

    @TwinTest(seeds = 1)
    void lookupOfPrincipals(Seen seen) throws IOException {
        UserPrincipalLookupService names = FileSystems.getDefault().getUserPrincipalLookupService();
        PosixFileAttributes own = Files.readAttributes(home.path(), PosixFileAttributes.class);
        seen.answer(names.lookupPrincipalByName(own.owner().getName()).equals(own.owner()));
        seen.answer(names.lookupPrincipalByGroupName(own.group().getName()).equals(own.group()));
        seen.answer(names.lookupPrincipalByName("root"));
        seen.outcome(() -> names.lookupPrincipalByName("no such user"));
        seen.outcome(() -> names.lookupPrincipalByGroupName("no such group"));
    }

    @TwinTest(seeds = 1)
    void timesOfALink(Seen seen) throws IOException {
        Path file = Files.setLastModifiedTime(Files.createFile(home.resolve("file")), FileTime.fromMillis(1_000));
        Path link = Files.createSymbolicLink(home.resolve("link"), file);
        Files.setAttribute(link, "lastModifiedTime", FileTime.fromMillis(2_000), NOFOLLOW_LINKS);
        seen.answer(Files.getLastModifiedTime(link) + " " + Files.getLastModifiedTime(link, NOFOLLOW_LINKS));
        Path copy = Files.copy(link, home.resolve("copy"), NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        seen.answer(Files.readSymbolicLink(copy).equals(file));
    }

    @TwinTest(seeds = 2)
    void keysAndStores(Seen seen) throws IOException {
        String key = Files.getAttribute(home.path(), "fileKey").toString();
        assertThat(key).matches("\\(dev=\\p{XDigit}+,ino=-?\\d+\\)");
        List<String> types = new ArrayList<>();
        FileSystems.getDefault().getFileStores().forEach(store -> types.add(store.type()));
        assertThat(types).contains(Files.getFileStore(home.path()).type());
        seen.note(key + types);
    }

    /** On Linux, the JDK opens a directory by name only when it moves the directory to another device. */
    @TwinTest(seeds = 1)
    void directoryOpenedByName(Seen seen) throws Throwable {
        Path file = Files.createFile(home.resolve("file"));
        for (Path path : List.of(Files.createDirectory(home.resolve("empty")), home.path(), file)) {
            Throwable thrown =
                    catchThrowable(() -> Internals.call("sun.nio.fs.UnixFileSystem", "ensureEmptyDir", path));
            seen.answer(String.valueOf(thrown).replace(home.toString(), "HOME"));
        }
    }

    @TwinTest(seeds = 1)
    void attributeBits(Seen seen) throws Throwable {
        Object system = Internals.call("java.io.DefaultFileSystem", "getFileSystem");
        for (Path path : List.of(home.path(), Files.createFile(home.resolve(".hidden")), home.resolve("missing"))) {
            seen.answer(Internals.call("java.io.FileSystem", "getBooleanAttributes", system, path.toFile()));
        }
    }

    /** Not a differential test, because the real result depends on the user's privileges. */
    @Test
    void aNodeCannotCreateDevices() {
        int characterDevice = 0020600;
        Simulator.seed(1).run(_ -> assertThatThrownBy(
                () -> Internals.call(DISPATCHER, "mknod", Path.of("device"), characterDevice, 0L))
                .hasMessage("Operation not permitted"));
    }

    /** Not a differential test, because some real file systems have no direct I/O. */
    @Test
    void directTransfersMustBeAligned() {
        Simulator.seed(1).run(_ -> {
            Path file = Files.createFile(Path.of("direct"));
            int block = (int) Files.getFileStore(file).getBlockSize();
            // The compiler warns about any use of this class by name.
            var direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
            try (FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, direct)) {
                assertThat(channel.write(ByteBuffer.allocate(block))).isEqualTo(block);
                ByteBuffer[] parts = {ByteBuffer.allocate(block), ByteBuffer.allocate(1)};
                assertThat(channel.position(0).read(parts, 0, 1)).isEqualTo(block);
                List<Callable<?>> unaligned = List.of(() -> channel.write(parts[1]), () -> channel.write(parts),
                        () -> channel.read(parts[1]), () -> channel.read(parts));
                unaligned.forEach(transfer -> assertThatThrownBy(transfer::call)
                        .hasMessage("Number of remaining bytes (1) is not a multiple of the block size (4096)"));
            }
            assertThat(Files.size(file)).isEqualTo(block);
        });
    }
}
