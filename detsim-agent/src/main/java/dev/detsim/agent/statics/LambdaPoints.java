package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.CallPoints;
import dev.detsim.agent.rewrite.ClassSites;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts scheduling points into the classes that the JDK generates for method references and for {@code MethodHandleProxies}. A
 * reference such as {@code counter::get} calls the JDK from such a class, and no application code is in between.
 */
final class LambdaPoints {
    private LambdaPoints() {
    }

    /** Returns the class with its points, or null if it needs none. Passes the names of the points to {@code siteNames}. */
    static byte @Nullable [] insert(byte[] classFile, AccessLevel level, Hierarchy classes,
            Consumer<String> siteNames) {
        // Most lambda classes only call the lambda's body. They are recognised without loading ASM, which a cached start never needs.
        if (new String(classFile, StandardCharsets.ISO_8859_1).contains("lambda$")) {
            return null;
        }
        ClassNode node = new ClassNode();
        new ClassReader(classFile).accept(node, 0);
        Callees callees = new Callees(classes::get);
        int hostEnd = node.name.indexOf("$$Lambda");
        // The name of a proxy class depends on how many the JVM has made before.
        String host = node.name.substring(0, Math.max(0, hostEnd));
        ClassSites names = new ClassSites(hostEnd < 0 ? "MethodHandleProxy" : host + "$$Lambda", host, node);
        boolean changed = false;
        for (MethodNode method : node.methods) {
            boolean forwards = !method.name.startsWith("<") && !method.name.equals("writeReplace");
            changed |= forwards
                    && new CallPoints(method, level, names.of(method, level), callees::of).insertAll();
        }
        // A host without a class file was generated at run time. It shares its static state, and so has no points.
        if (!changed || hostEnd > 0 && classes.get(host) == null) {
            return null;
        }
        siteNames.accept(names.table());
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        node.accept(writer);
        return writer.toByteArray();
    }
}
