package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Sim;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The images of Redis and Valkey: their command line and their configuration file. */
final class RedisImage extends ProductImage {
    /** The image of Redis has JSON, search and other modules since this version. */
    private static final int FIRST_WITH_MODULES = 8;
    /** Settings that need other files, or other containers. */
    private static final String UNSUPPORTED =
            "(?i)\\s*(include|loadmodule|aclfile|tls-\\S+|replicaof|slaveof|sentinel|cluster-announce-\\S+)(\\s.*)?";

    @Override
    Product product(Recipe recipe) {
        return recipe.repository().endsWith("valkey") ? Product.VALKEY : Product.REDIS;
    }

    @Override
    Started launch(Sim sim, String name, Recipe recipe, Product.Installed server) throws InterruptedException {
        Redis redis = Redis.start(sim, name, server, settings(recipe));
        boolean lacksModules = server.product() == Product.REDIS
                && !recipe.tag().matches("[1-" + (FIRST_WITH_MODULES - 1) + "](\\D.*)?");
        return new Started(redis.node(), Map.of(redis.port(), redis.port()),
                lacksModules ? List.of("runs without the image's modules, such as JSON and search") : List.of());
    }

    static List<String> settings(Recipe recipe) {
        var arguments = new ArrayList<>(arguments(recipe, "redis-server|valkey-server"));
        var files = new TreeMap<>(recipe.files());
        var lines = new ArrayList<String>();
        if (!arguments.isEmpty() && files.containsKey(arguments.get(0))) {
            new String(files.remove(arguments.remove(0)), UTF_8).lines().forEach(lines::add);
        }
        if (!files.isEmpty()) {
            throw new UnsupportedFeature("file", files.firstKey());
        }
        if (recipe.environment().containsKey("VALKEY_EXTRA_FLAGS")) {
            throw new UnsupportedFeature("environment variable", "VALKEY_EXTRA_FLAGS");
        }
        lines.addAll(toLines(arguments));
        lines.stream().filter(line -> line.matches(UNSUPPORTED)).findFirst().ifPresent(line -> {
            throw new UnsupportedFeature("setting", line);
        });
        lines.removeIf(line -> line.matches("(?i)\\s*(dir|pidfile|logfile)\\s.*")); // paths in the container
        return lines;
    }

    /** Converts options such as {@code --save 60 1}, as the server does. */
    private static List<String> toLines(List<String> arguments) {
        var text = new StringBuilder();
        for (String argument : arguments) {
            if (argument.startsWith("--")) {
                text.append('\n').append(argument.substring(2));
            } else if (text.isEmpty()) {
                throw new UnsupportedFeature("command", String.join(" ", arguments));
            } else {
                text.append(" \"").append(argument.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n")).append('"');
            }
        }
        return text.toString().strip().lines().map(line -> line.equals("save") ? "save \"\"" : line).toList();
    }
}
