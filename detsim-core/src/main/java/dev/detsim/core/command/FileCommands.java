package dev.detsim.core.command;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.detsim.Command.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that storage systems run on their own files, with the options that they use. They print what GNU coreutils print. */
final class FileCommands {
    private static final int KILOBYTE = 1024;
    private static final int BLOCK = 4096;

    private final String name;
    private final Path directory;
    /** The letters of all options. */
    private final String options;
    private final List<String> operands;

    /** What a command does with one operand. It returns its output. */
    private interface Action {
        String apply(String operand, Path path) throws IOException;
    }

    private FileCommands(String name, List<String> arguments, Path directory) {
        this.name = name;
        this.directory = directory;
        options = arguments.stream().filter(word -> word.startsWith("-")).map(word -> word.substring(1))
                .collect(Collectors.joining());
        operands = arguments.stream().filter(word -> !word.startsWith("-")).toList();
    }

    /** Returns the simulation of a command, or empty if there is none for its name or its arguments. */
    static Optional<Callable<Result>> find(String name, List<String> arguments, Path directory) {
        return new FileCommands(name, arguments, directory).find();
    }

    private Optional<Callable<Result>> find() {
        if (name.equals("chmod") && operands.size() > 1 && allows("R")) {
            return FileMode.parse(operands.getFirst())
                    .map(mode -> () -> forEach(1, "", (_, path) -> chmod(mode, path)));
        }
        if (name.equals("ln") && operands.size() == 2 && allows("sf")) {
            return Optional.of(() -> forEach(1, "", (_, path) -> link(operands.getFirst(), path)));
        }
        if (operands.isEmpty()) {
            return Optional.empty();
        }
        if (name.equals("df") && allows("kP")) {
            String header = "Filesystem "
                    + (has('P') ? "1024-blocks Used Available Capacity" : "1K-blocks Used Available Use%");
            return Optional.of(() -> forEach(0, header + " Mounted on\n", (_, path) -> free(Files.getFileStore(path))));
        }
        if (name.equals("du") && allows("sk") && has('s')) {
            return Optional.of(() -> forEach(0, "", (operand, path) -> usedKilobytes(path) + "\t" + operand + "\n"));
        }
        if (name.equals("ls") && allows("ld") && has('l') && has('d')) {
            return Optional.of(() -> forEach(0, "", FileCommands::describe));
        }
        return Optional.empty();
    }

    private boolean allows(String letters) {
        return options.chars().allMatch(letter -> letters.indexOf(letter) >= 0);
    }

    private boolean has(char letter) {
        return options.indexOf(letter) >= 0;
    }

    private Result forEach(int first, String header, Action action) {
        var output = new StringBuilder();
        var errors = new StringBuilder();
        for (String operand : operands.subList(first, operands.size())) {
            try {
                output.append(action.apply(operand, directory.resolve(operand)));
            } catch (IOException | UncheckedIOException e) {
                errors.append(name + ": cannot access '" + operand + "': " + reason(e) + "\n");
            }
        }
        int failed = name.equals("ls") ? 2 : 1;
        return new Result(errors.isEmpty() ? 0 : failed, output.isEmpty() ? "" : header + output, errors.toString());
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case UncheckedIOException e when e.getCause() != null -> reason(e.getCause());
            case NoSuchFileException _ -> "No such file or directory";
            case AccessDeniedException _ -> "Permission denied";
            case FileAlreadyExistsException _ -> "File exists";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            default -> String.valueOf(failure.getMessage());
        };
    }

    private String chmod(FileMode mode, Path path) throws IOException {
        boolean isDirectory = Files.isDirectory(path);
        Files.setAttribute(path, "unix:mode", mode.applyTo((int) Files.getAttribute(path, "unix:mode"), isDirectory));
        if (has('R') && isDirectory) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.filter(entry -> !Files.isSymbolicLink(entry)).toList()) {
                    chmod(mode, entry);
                }
            }
        }
        return "";
    }

    private String link(String target, Path operand) throws IOException {
        Path link = Files.isDirectory(operand) ? operand.resolve(Path.of(target).getFileName()) : operand;
        if (has('f') && mayReplace(link, directory.resolve(target))) {
            Files.delete(link);
        }
        if (has('s')) {
            Files.createSymbolicLink(link, Path.of(target));
        } else {
            Files.createLink(link, directory.resolve(target));
        }
        return "";
    }

    /** GNU {@code ln} never removes a directory, the source itself, or a file for which it cannot create the link. */
    private boolean mayReplace(Path link, Path source) throws IOException {
        if (!Files.exists(link, NOFOLLOW_LINKS) || Files.isDirectory(link, NOFOLLOW_LINKS)) {
            return false;
        }
        return has('s') ? !Files.exists(source) || !source.toRealPath().equals(entry(link))
                : Files.exists(source, NOFOLLOW_LINKS) && !Files.isDirectory(source, NOFOLLOW_LINKS)
                        && !entry(source).equals(entry(link));
    }

    /** Returns the real path of a file's directory entry, even if the file is a symbolic link. */
    private static Path entry(Path file) throws IOException {
        return file.toAbsolutePath().resolveSibling(".").toRealPath().resolve(file.getFileName());
    }

    /** A node has one file system. */
    private static String free(FileStore store) throws IOException {
        long total = store.getTotalSpace() / KILOBYTE;
        long used = total - store.getUnallocatedSpace() / KILOBYTE;
        long available = store.getUsableSpace() / KILOBYTE;
        return store.name() + " " + total + " " + used + " " + available + " "
                + Math.ceilDiv(100 * used, Math.max(1, used + available)) + "% /\n";
    }

    /** Counts whole blocks without holes, and a file with several hard links once. */
    private static long usedKilobytes(Path root) throws IOException {
        var seen = new HashSet<Object>(); // never iterated
        long blocks = 0;
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                var file = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
                if (!file.isSymbolicLink() && seen.add(file.fileKey())) {
                    blocks += file.isRegularFile()
                            ? DetsimWorld.current().files().paths().usedPages(path.toAbsolutePath().toString())
                            : Math.ceilDiv(file.size(), BLOCK);
                }
            }
        }
        return blocks * BLOCK / KILOBYTE;
    }

    private static String describe(String operand, Path path) throws IOException {
        var file = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
        String time = DateTimeFormatter.ofPattern("MMM ppd HH:mm", Locale.ENGLISH)
                .format(file.lastModifiedTime().toInstant().atZone(ZoneId.systemDefault()));
        return (file.isDirectory() ? "d" : file.isSymbolicLink() ? "l" : "-")
                + PosixFilePermissions.toString(file.permissions()) + " "
                + Files.getAttribute(path, "unix:nlink", NOFOLLOW_LINKS) + " " + file.owner().getName() + " "
                + file.group().getName() + " " + file.size() + " " + time + " " + operand
                + (file.isSymbolicLink() ? " -> " + Files.readSymbolicLink(path) : "") + "\n";
    }
}
