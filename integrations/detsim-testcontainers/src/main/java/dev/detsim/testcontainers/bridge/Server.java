package dev.detsim.testcontainers.bridge;

import java.util.Optional;
import java.util.stream.Stream;
import org.testcontainers.utility.DockerImageName;

/** The servers that have a module. Images that merely contain one, such as PostGIS, behave differently and are not listed. */
enum Server {
    POSTGRES("postgres", "detsim-postgres", "dev.detsim.postgres.ContainerImage", "postgres"),
    KAFKA("kafka", "detsim-kafka", "dev.detsim.kafka.ContainerImage",
            "apache/kafka|apache/kafka-native|confluentinc/cp-kafka"),
    REDIS("redis", "detsim-servers", "dev.detsim.servers.RedisImage", "redis"),
    VALKEY("valkey", "detsim-servers", "dev.detsim.servers.RedisImage", "valkey/valkey"),
    MYSQL("mysql", "detsim-servers", "dev.detsim.servers.MySqlImage", "mysql"),
    MARIADB("mariadb", "detsim-servers", "dev.detsim.servers.MySqlImage", "mariadb");

    private final String word;
    private final String module;
    private final String implementation;
    private final String repositories;

    Server(String word, String module, String implementation, String repositories) {
        this.word = word;
        this.module = module;
        this.implementation = implementation;
        this.repositories = repositories;
    }

    static Optional<Server> of(DockerImageName image) {
        return Stream.of(values()).filter(server -> isOneOf(image, server.repositories)).findFirst();
    }

    /** Matches an image with a pattern. A registry other than Docker Hub may be a mirror, which puts any path before the repository. */
    static boolean isOneOf(DockerImageName image, String repositories) {
        String prefix = image.getRegistry().matches("(.*\\.)?docker\\.io|") ? "(library/)?" : "(.*/)?";
        return image.getRepository().matches(prefix + "(" + repositories + ")");
    }

    /** Returns the name of the server's first node. */
    String word() {
        return word;
    }

    /** Returns the artifact ID of the server's module. */
    String module() {
        return module;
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
