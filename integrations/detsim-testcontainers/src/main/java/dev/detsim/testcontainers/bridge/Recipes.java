package dev.detsim.testcontainers.bridge;

import com.github.dockerjava.api.command.CreateContainerCmd;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.core.CreateContainerCmdModifier;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** Reads the {@link Recipe} of a configured container. */
final class Recipes {
    /** The changes to Docker's create command that the server's clients cannot notice. */
    private static final Set<String> HARMLESS = Set.of("withName", "withHostName", "withPlatform", "withLabels");

    private Recipes() {
    }

    static Recipe of(GenericContainer<?> container, DockerImageName image)
            throws ReflectiveOperationException, IOException {
        if (!container.getPortBindings().isEmpty()) {
            throw new UnsupportedFeature("fixed port", container.getPortBindings().get(0));
        }
        for (Object modifier : (Set<?>) new Internals(container).get("createContainerCmdModifiers")) {
            check((CreateContainerCmdModifier) modifier);
        }
        if (!container.getLogConsumers().isEmpty()) {
            requireInherited(container, "followOutput");
        }
        String[] command = container.getCommandParts();
        return new Recipe(image.getRepository(), image.getVersionPart(), new TreeMap<>(container.getEnvMap()),
                command == null ? List.of() : List.of(command), files(container));
    }

    /** Refuses the override of a method that Testcontainers would call to do something that a node does in another way, or not at all. */
    private static void requireInherited(GenericContainer<?> container, String method) {
        if (new Internals(container).isOverridden(method)) {
            throw new UnsupportedFeature("overridden method", method);
        }
    }

    private static void check(CreateContainerCmdModifier modifier) {
        modifier.modify((CreateContainerCmd) Proxy.newProxyInstance(CreateContainerCmd.class.getClassLoader(),
                new Class<?>[] {CreateContainerCmd.class}, (proxy, method, arguments) -> {
                    if (!HARMLESS.contains(method.getName())) {
                        throw new UnsupportedFeature("change to Docker's create command", method.getName());
                    }
                    return proxy;
                }));
    }

    private static SortedMap<String, byte[]> files(GenericContainer<?> container)
            throws ReflectiveOperationException, IOException {
        var files = new TreeMap<String, byte[]>();
        for (String field : List.of("copyToFileContainerPathMap", "copyToTransferableContainerPathMap")) {
            for (var copy : ((Map<?, ?>) new Internals(container).get(field)).entrySet()) {
                requireInherited(container, "copyFileToContainer");
                String target = (String) copy.getValue();
                if (copy.getKey() instanceof MountableFile file) {
                    add(Path.of(file.getResolvedPath()), target, files);
                } else {
                    files.put(target, ((Transferable) copy.getKey()).getBytes());
                }
            }
        }
        for (var bind : container.getBinds()) {
            add(Path.of(bind.getPath()), bind.getVolume().getPath(), files);
        }
        return files;
    }

    private static void add(Path source, String target, Map<String, byte[]> files) throws IOException {
        if (Files.isRegularFile(source)) {
            files.put(target.endsWith("/") ? target + source.getFileName() : target, Files.readAllBytes(source));
            return;
        }
        try (Stream<Path> listed = Files.isDirectory(source) ? Files.list(source) : Stream.empty()) {
            List<Path> entries = listed.toList();
            if (entries.isEmpty()) {
                throw new UnsupportedFeature("volume", target);
            }
            for (Path entry : entries) {
                add(entry, (target.endsWith("/") ? target : target + "/") + entry.getFileName(), files);
            }
        }
    }
}
