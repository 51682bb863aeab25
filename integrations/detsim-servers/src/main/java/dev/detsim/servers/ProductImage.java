package dev.detsim.servers;

import dev.detsim.Sim;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.Image;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The official Docker image of a product as a node. The installed server stands in for the image's, unless its major version is older. */
abstract class ProductImage implements Image {
    /** Returns the product of an image. */
    abstract Product product(Recipe recipe);

    /** Starts the server as the image's entry point would. */
    abstract Started launch(Sim sim, String name, Recipe recipe, Product.Installed server) throws Exception;

    @Override
    public final Started start(Sim sim, String name, Recipe recipe) throws Exception {
        boolean isSameVersion = false;
        try {
            Product.Installed server = Outside.find(sim, product(recipe));
            isSameVersion = compare(server, recipe.tag());
            Started started = launch(sim, name, recipe, server);
            var notices = new ArrayList<>(started.notices());
            if (!isSameVersion) {
                notices.add("runs as " + server + ". To test another version, add its installation to "
                        + Installations.PROPERTY);
            }
            return new Started(started.node(), started.ports(), notices);
        } catch (NativeServerException e) {
            // Another version may reject a setting that the image accepts.
            throw isSameVersion && !ServerUnavailable.isReason(e) ? e : new ServerUnavailable(e);
        }
    }

    /** Returns whether a tag names the server's major and minor version, and throws if the server is too old for it. */
    static boolean compare(Product.Installed server, String tag) {
        Matcher version = Pattern.compile("^(\\d{1,4})(\\.\\d+)?").matcher(tag);
        boolean hasVersion = version.find();
        int major = hasVersion ? Integer.parseInt(version.group(1)) : server.product().latestMajor();
        if (server.major() < major) {
            throw new ServerUnavailable(
                    new ServerException("the installed " + server + " is older than the image: add version "
                            + major + " or later to " + Installations.PROPERTY));
        }
        return hasVersion && version.group().equals(server.version());
    }

    /** Returns a container's command without the name of the server's program. */
    static List<String> arguments(Recipe recipe, String programs) {
        List<String> command = recipe.command().stream().dropWhile(String::isEmpty).toList();
        return !command.isEmpty() && command.get(0).matches("(.*/)?(" + programs + ")")
                ? command.subList(1, command.size()) : command;
    }
}
