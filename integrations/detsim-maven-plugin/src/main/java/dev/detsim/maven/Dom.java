package dev.detsim.maven;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** The configuration of a plugin, as Maven hands it over. */
final class Dom {
    private Dom() {
    }

    /** An element with others in it. */
    static Xpp3Dom of(String name, Xpp3Dom... children) {
        var dom = new Xpp3Dom(name);
        Arrays.asList(children).forEach(dom::addChild);
        return dom;
    }

    /** An element with a text. */
    static Xpp3Dom leaf(String name, String value) {
        var leaf = new Xpp3Dom(name);
        leaf.setValue(value);
        return leaf;
    }

    /** An element with one for each entry. */
    static Xpp3Dom of(String name, Map<String, String> leaves) {
        return of(name, leaves.entrySet().stream().map(leaf -> leaf(leaf.getKey(), leaf.getValue()))
                .toArray(Xpp3Dom[]::new));
    }

    /** The text of a child. */
    static Optional<String> value(@Nullable Xpp3Dom dom, String name) {
        return Optional.ofNullable(dom).map(parent -> parent.getChild(name)).map(Xpp3Dom::getValue);
    }

    /** A copy that lacks some children. */
    static Xpp3Dom without(Xpp3Dom dom, String... names) {
        var copy = new Xpp3Dom(dom);
        for (var i = copy.getChildCount() - 1; i >= 0; i--) {
            if (Arrays.asList(names).contains(copy.getChild(i).getName())) {
                copy.removeChild(i);
            }
        }
        return copy;
    }
}
