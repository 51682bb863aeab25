package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What is rare about files: holes, odd names, links, rights, locks. */
class FileCornersTwinsTest {
    private final Home home = new Home();

    @TwinTest(seeds = 2)
    void treesAreDeletedByVisitors(Seen seen) throws IOException {
        Files.createDirectories(home.resolve("a/b/c"));
        Files.createFile(home.resolve("a/b/file"));
        Files.createSymbolicLink(home.resolve("a/link"), home.resolve("a/b"));
        Files.walkFileTree(home.resolve("a"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                seen.note(file.getFileName() + " " + attributes.isSymbolicLink());
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException e) throws IOException {
                Files.delete(directory);
                return FileVisitResult.CONTINUE;
            }
        });
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void everyModeOfRandomAccess(Seen seen) throws IOException {
        for (String mode : List.of("rw", "rws", "rwd", "r")) {
            try (RandomAccessFile file = new RandomAccessFile(home + "/f", mode)) {
                seen.answer(mode + " " + Home.failure(() -> {
                    file.seek(10);
                    file.writeUTF("ä");
                    return file.length();
                }));
                file.seek(0);
                seen.answer(file.read() + " " + file.skipBytes(100) + " " + file.getFilePointer());
            }
        }
        seen.answer(Home.failure(() -> new RandomAccessFile(home + "/f", "w")));
        seen.answer(home.message(() -> new RandomAccessFile(home + "/none", "r")));
    }

    @TwinTest(seeds = 2)
    void sparseFilesHaveHoles(Seen seen) throws IOException {
        try (FileChannel file = FileChannel.open(home.resolve("s"), CREATE_NEW, SPARSE, WRITE, READ)) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 5_000_000_000L);
            seen.answer(file.size());
            ByteBuffer hole = ByteBuffer.allocate(4);
            seen.answer(file.read(hole, 4_999_999_998L) + " " + hole.get(1) + hole.get(2));
        }
    }

    @TwinTest(seeds = 2)
    void channelsShareThePositionOfTheirStream(Seen seen) throws IOException {
        Files.writeString(home.resolve("f"), "0123456789");
        try (FileInputStream in = new FileInputStream(home + "/f")) {
            in.read();
            in.getChannel().position(4);
            seen.answer((char) in.read() + " " + in.available() + " " + in.getChannel().position());
            seen.answer(in.skip(100) + " " + in.available() + " " + in.read());
        }
        try (FileOutputStream out = new FileOutputStream(home + "/f", true)) {
            seen.answer(out.getChannel().position());
            out.write('x');
            seen.answer(out.getChannel().position());
            out.getFD().sync();
            seen.answer(out.getFD().valid());
        }
    }

    @TwinTest(seeds = 2)
    void twoNamesMayBeOneFile(Seen seen) throws IOException {
        Path file = Files.createFile(home.resolve("f"));
        Files.createLink(home.resolve("g"), file);
        Files.createSymbolicLink(home.resolve("h"), Path.of("f"));
        seen.answer(Files.isSameFile(file, home.resolve("g")) + " " + Files.isSameFile(file, home.resolve("h")));
        seen.answer(Files.getAttribute(file, "unix:nlink"));
        seen.answer(Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                .equals(Files.readAttributes(home.resolve("g"), BasicFileAttributes.class).fileKey()));
        seen.answer(Files.readSymbolicLink(home.resolve("h")));
        seen.answer(Files.mismatch(file, home.resolve("g")));
        Files.copy(home.resolve("h"), home.resolve("i"), LinkOption.NOFOLLOW_LINKS);
        seen.answer(Files.isSymbolicLink(home.resolve("i")));
        Files.delete(file);
        seen.answer(Files.exists(home.resolve("h")) + " " + Files.exists(home.resolve("h"), LinkOption.NOFOLLOW_LINKS));
        seen.answer(home.message(() -> Files.size(home.resolve("h"))));
    }

    @TwinTest(seeds = 2)
    void rightsAreAsked(Seen seen) throws IOException {
        Path file = Files.createFile(home.resolve("f"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
        seen.answer(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        seen.answer(Files.isReadable(file) + " " + Files.isWritable(file) + " " + Files.isExecutable(file));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        seen.answer(Files.isExecutable(file) + " " + file.toFile().canExecute() + " " + Files.isHidden(file));
        seen.answer(Files.getOwner(file).equals(Files.getOwner(home.path())));
        seen.answer(Files.isHidden(home.resolve(".x")));
    }

    @TwinTest(seeds = 2)
    void strangeNamesAreNamesOrRefused(Seen seen) throws IOException {
        for (String name : List.of("ä€😀", " ", "a\nb", "x".repeat(255), "..a", "-")) {
            Files.writeString(home.resolve(name), name);
            seen.answer(Files.readString(home.resolve(name)).equals(name));
        }
        seen.answer(home.message(() -> Files.createFile(home.resolve("x".repeat(256)))).replaceAll("x+", "x"));
        seen.answer(Home.failure(() -> home.resolve("a\0b")));
        seen.answer(Home.failure(() -> new FileInputStream(home + "/a\0b")));
        seen.answer(new File(home + "/a\0b").exists());
        try (Stream<Path> list = Files.list(home.path())) {
            seen.answer(list.map(path -> path.getFileName().toString()).sorted().toList());
        }
    }

    @TwinTest(seeds = 2)
    void copiesKeepWhatIsAsked(Seen seen) throws IOException {
        Path file = Files.writeString(home.resolve("f"), "text");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_123L));
        Files.copy(file, home.resolve("g"), StandardCopyOption.COPY_ATTRIBUTES);
        seen.answer(Files.getLastModifiedTime(home.resolve("g")));
        seen.answer(home.message(() -> Files.copy(file, home.resolve("g"))));
        seen.answer(Files.copy(new FileInputStream(file.toFile()), home.resolve("g"),
                StandardCopyOption.REPLACE_EXISTING));
        Files.createDirectories(home.resolve("d/e"));
        seen.answer(home.message(() -> Files.copy(file, home.resolve("d"), StandardCopyOption.REPLACE_EXISTING)));
        seen.answer(home.message(() -> Files.move(home.resolve("d"), home.resolve("d/e/f"))));
        seen.answer(home.message(() -> Files.move(file, home.resolve("none/f"))));
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void closedFilesAreGone(Seen seen) throws IOException {
        Path temporary = home.resolve("t");
        try (OutputStream out = Files.newOutputStream(temporary, CREATE_NEW, WRITE, DELETE_ON_CLOSE, SYNC)) {
            out.write(1);
            seen.answer(Files.exists(temporary));
        }
        seen.answer(Files.exists(temporary));
    }

    @TwinTest(seeds = 2)
    void locksOfProcessesOverlapInOneJvm(Seen seen) throws IOException {
        Path file = Files.createFile(home.resolve("lock"));
        FileChannel one = FileChannel.open(file, WRITE);
        try (FileChannel two = FileChannel.open(file, READ, WRITE)) {
            FileLock lock = one.lock(0, 10, false);
            seen.answer(
                    Home.failure(() -> two.tryLock(9, 1, false)).equals(OverlappingFileLockException.class.getName()));
            seen.answer(two.tryLock(10, 1, false).isValid() + " " + lock.overlaps(5, 100) + " " + lock.isShared());
            seen.answer(Home.failure(() -> one.lock(0, 10, true)));
            one.close();
            seen.answer(lock.isValid() + " " + two.tryLock(0, 1, false).isValid());
        }
    }

    @TwinTest(seeds = 2)
    void storesTellWhatTheyCanDo(Seen seen) throws IOException {
        FileStore store = Files.getFileStore(home.path());
        seen.answer(store.supportsFileAttributeView("posix") + " " + store.isReadOnly());
        seen.answer(store.getUsableSpace() > 0);
        seen.answer(home.path().toFile().getTotalSpace() > 0);
    }

    @TwinTest(seeds = 2)
    void treesAreSortedAndSearched(Seen seen) throws IOException {
        Files.createDirectories(home.resolve("a/b"));
        for (String name : List.of("a/1.txt", "a/b/2.txt", "3.md")) {
            Files.writeString(home.resolve(name), name);
        }
        try (Stream<Path> found = Files.find(home.path(), 5, (path, is) -> is.isRegularFile() && is.size() > 4)) {
            seen.answer(found.map(home.path()::relativize).sorted().toList());
        }
        try (Stream<Path> all = Files.walk(home.path())) {
            all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
        seen.answer(Files.exists(home.path()));
    }

    @TwinTest(seeds = 2)
    void scatteredReadsStopAtTheEnd(Seen seen) throws IOException {
        Files.writeString(home.resolve("f"), "0123456789");
        try (FileChannel file = FileChannel.open(home.resolve("f"))) {
            ByteBuffer[] to =
                    {ByteBuffer.allocate(4), ByteBuffer.allocate(0), ByteBuffer.allocate(4), ByteBuffer.allocate(4)};
            seen.answer(file.read(to) + " " + file.read(to) + " " + to[3].position());
            seen.answer(Home.failure(() -> file.read(to, 3, 2)));
        }
    }

    @TwinTest(seeds = 2)
    void directoriesCanBeHeldOpen(Seen seen) throws IOException {
        Files.writeString(home.resolve("f"), "text");
        Files.createDirectories(home.resolve("sub/deep"));
        try (SecureDirectoryStream<Path> held = held(home.path())) {
            Files.move(home.resolve("f"), home.resolve("g"));
            try (SeekableByteChannel file = held.newByteChannel(Path.of("g"), Set.of(READ))) {
                seen.answer(new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8));
            }
            PosixFileAttributeView view = held.getFileAttributeView(Path.of("g"), PosixFileAttributeView.class);
            view.setPermissions(PosixFilePermissions.fromString("r--r-----"));
            view.setTimes(FileTime.fromMillis(1_000_000), null, null);
            seen.answer(view.readAttributes().permissions().size() + " " + view.readAttributes().lastModifiedTime());
            seen.answer(held.getFileAttributeView(BasicFileAttributeView.class).readAttributes().isDirectory());
            seen.answer(home.message(() -> held.newByteChannel(Path.of("none"), Set.of(READ))));
        }
        home.names(seen);
    }

    /** Whoever has a directory open finds it under its new name. */
    @TwinTest(seeds = 2)
    void directoriesMoveWhileTheyAreHeldOpen(Seen seen) throws IOException {
        Files.createDirectories(home.resolve("a/b"));
        Files.createFile(home.resolve("a/b/f"));
        try (SecureDirectoryStream<Path> held = held(home.path());
                SecureDirectoryStream<Path> below = held.newDirectoryStream(Path.of("a"))) {
            Files.move(home.resolve("a"), home.resolve("c"));
            below.newDirectoryStream(Path.of("b")).forEach(path -> seen.answer(path.getFileName()));
            seen.answer(home.message(() -> {
                below.deleteDirectory(Path.of("b"));
                return null;
            }));
            seen.answer(Home.failure(() -> below.newDirectoryStream(Path.of("b/f"))));
            SecureDirectoryStream<Path> last = below.newDirectoryStream(Path.of("b"), LinkOption.NOFOLLOW_LINKS);
            last.move(Path.of("f"), held, Path.of("top"));
            last.close();
            below.deleteDirectory(Path.of("b"));
            held.deleteFile(Path.of("top"));
        }
        home.names(seen);
    }

    private static SecureDirectoryStream<Path> held(Path directory) throws IOException {
        return (SecureDirectoryStream<Path>) Files.newDirectoryStream(directory);
    }
}
