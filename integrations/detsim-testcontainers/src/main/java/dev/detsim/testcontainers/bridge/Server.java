package dev.detsim.testcontainers.bridge;

import java.util.Optional;
import java.util.stream.Stream;
import org.testcontainers.utility.DockerImageName;

/** The servers that have a module. Images that merely contain one, such as PostGIS, behave differently and are not listed. */
enum Server {
    POSTGRES("postgres", "dev.detsim.postgres.ContainerImage", "postgres"),
    KAFKA("kafka", "dev.detsim.kafka.ContainerImage", "apache/kafka|apache/kafka-native|confluentinc/cp-kafka");

    private final String word;
    private final String implementation;
    private final String repositories;

    Server(String word, String implementation, String repositories) {
        this.word = word;
        this.implementation = implementation;
        this.repositories = repositories;
    }

    /** A registry other than Docker Hub may be a mirror, which puts any path before the repository. */
    static Optional<Server> of(DockerImageName image) {
        String prefix = image.getRegistry().matches("(.*\\.)?docker\\.io|") ? "(library/)?" : "(.*/)?";
        return Stream.of(values())
                .filter(server -> image.getRepository().matches(prefix + "(" + server.repositories + ")")).findFirst();
    }

    /** Returns the name of the server's first node. */
    String word() {
        return word;
    }

    /** Returns the artifact ID of the server's module. */
    String module() {
        return "detsim-" + word;
    }

    /** Returns the module's implementation, or empty if the module is not on the class path. */
    Optional<Image> image() throws ReflectiveOperationException {
        try {
            var constructor = Class.forName(implementation).asSubclass(Image.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            return Optional.of(constructor.newInstance());
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
