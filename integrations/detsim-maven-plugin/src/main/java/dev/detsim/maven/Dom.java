package dev.detsim.maven;

import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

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

    /** Reads the elements and attributes of an XML file. It loads no DTD, and refuses external entities. */
    static Xpp3Dom read(File file) throws IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            return of(factory.newDocumentBuilder().parse(file).getDocumentElement());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Xpp3Dom of(Element element) {
        var dom = new Xpp3Dom(element.getTagName());
        var attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) {
            dom.setAttribute(attributes.item(i).getNodeName(), attributes.item(i).getNodeValue());
        }
        for (var node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                dom.addChild(of(child));
            }
        }
        return dom;
    }

    /** The text of a child. */
    static Optional<String> value(@Nullable Xpp3Dom dom, String name) {
        return Optional.ofNullable(dom).map(parent -> parent.getChild(name)).map(Xpp3Dom::getValue);
    }

    /** Returns the texts of the elements in a child. */
    static List<String> values(Xpp3Dom dom, String name) {
        return Stream.ofNullable(dom.getChild(name)).flatMap(parent -> Stream.of(parent.getChildren()))
                .map(Xpp3Dom::getValue).filter(Objects::nonNull).toList();
    }

    /** Returns the text of a plugin's parameter, or a reference to its property if the configuration has none. */
    static String expression(Xpp3Dom configuration, String parameter, String property) {
        return value(configuration, parameter).filter(text -> !text.isEmpty()).orElse("${" + property + "}");
    }

    /** Returns the elements of a list parameter. As in Maven, its evaluated, comma-separated value wins over child elements. */
    static List<String> list(Xpp3Dom configuration, String parameter, String value) {
        return value.isBlank() ? values(configuration, parameter) : List.of(value.split(",", -1));
    }

    /** Returns a copy in which a child replaces those of the same name. */
    static Xpp3Dom with(Xpp3Dom dom, Xpp3Dom child) {
        var copy = without(dom, child.getName());
        copy.addChild(child);
        return copy;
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
