package dev.detsim.agent.jdk;

import dev.detsim.agent.classfile.ClassOutline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The classes of an installed JDK, read from its image when they are first asked for. Names are internal ones. */
public final class JdkImage {
    private static final URI ROOT = URI.create("jrt:/");

    /** Null for the running JDK, whose classes are cheaper to read without a file system. */
    private final @Nullable FileSystem files;
    private final Map<String, Optional<ClassOutline>> classes = new HashMap<>();

    private JdkImage(@Nullable FileSystem files) {
        this.files = files;
    }

    /** Returns the image of this JVM. */
    public static JdkImage running() {
        return new JdkImage(null);
    }

    /** That of another JDK, in its {@code java.home}. */
    public static JdkImage in(Path home) throws IOException {
        return new JdkImage(FileSystems.newFileSystem(ROOT, Map.of("java.home", home.toString())));
    }

    /** Its version, such as 25: class files of the JDK itself are of its own (JVMS 4.1, table 4.1-A). */
    public int feature() {
        byte[] classFile = Objects.requireNonNull(classFile("java/lang/Object"));
        return ((classFile[6] & 0xff) << 8 | classFile[7] & 0xff) - 44;
    }

    /** The directory with a directory for each module. */
    public Path modules() {
        return (files == null ? FileSystems.getFileSystem(ROOT) : files).getPath("/modules");
    }

    /** Whether the image has the module of a class: one that somebody has linked may lack whole modules. */
    public boolean hasPackageOf(String className) {
        return files == null ? SystemClasses.hasPackageOf(className) : Files.exists(packageOf(files, className));
    }

    /** A class; empty if there is none of this name. */
    public Optional<ClassOutline> outline(@Nullable String className) {
        return className == null ? Optional.empty() : classes.computeIfAbsent(className,
                name -> Optional.ofNullable(classFile(name)).map(ClassOutline::of));
    }

    /** The class file of a class; null if there is none of this name. */
    public byte @Nullable [] classFile(String className) {
        if (files == null) {
            return SystemClasses.read(className);
        }
        if (className.indexOf('/') < 0 || !hasPackageOf(className)) {
            return null;
        }
        try (Stream<Path> modules = Files.list(packageOf(files, className))) {
            List<Path> found = modules.map(module -> modules().resolve(String.valueOf(module.getFileName())))
                    .map(module -> module.resolve(className + ".class")).filter(Files::exists).toList();
            return found.isEmpty() ? null : Files.readAllBytes(found.getFirst());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path packageOf(FileSystem files, String className) {
        return files.getPath("/packages", className.substring(0, className.lastIndexOf('/')).replace('/', '.'));
    }

    /** A member of the class or of its super types (JVMS 5.4.3). */
    public Optional<ClassOutline.Part> find(@Nullable String className, String name, String descriptor) {
        return outline(className).flatMap(type -> declared(type, name, descriptor)
                .or(() -> find(type.superName(), name, descriptor))
                .or(() -> type.interfaces().stream().flatMap(parent -> find(parent, name, descriptor).stream())
                        .findFirst()));
    }

    /** A member that the class itself declares. */
    public static Optional<ClassOutline.Part> declared(ClassOutline type, String name, String descriptor) {
        return descriptor.startsWith("(") ? type.method(name, descriptor) : type.field(name, descriptor);
    }

    /** The class that declares the method which a call finds, without regard to interfaces; empty if there is none. */
    public String declaring(@Nullable String className, String name, String descriptor) {
        return outline(className).map(type -> type.method(name, descriptor).isPresent() ? type.name()
                : declaring(type.superName(), name, descriptor)).orElse("");
    }
}
