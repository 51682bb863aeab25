package dev.detsim.agent.statics;

import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodInsnNode;

/** Relates the calls of a class to the JDK's interfaces that their owners implement. */
record Subtypes(Site site) {
    /** Returns whether a call's owner is or extends one of some interfaces, and has not removed the method's {@code throws} clause. */
    boolean inheritsThrowingMethod(MethodInsnNode call, Set<String> interfaces) {
        if (withSupertypes(call.owner).noneMatch(interfaces::contains)) {
            return false;
        }
        String signature = call.name + call.desc;
        return withSupertypes(call.owner).flatMap(name -> Stream.ofNullable(site.classOf(name)))
                .filter(model -> model.concreteMethods.contains(signature) || model.abstractMethods.contains(signature))
                .limit(1)
                .flatMap(model -> site.facts().classes().declared(model, new FieldKey(call.name, call.desc)).stream())
                .noneMatch(declared -> declared.exceptions.isEmpty());
    }

    /** Returns a type, its superclasses and their interfaces. The search ends at each type of the JDK. */
    private Stream<String> withSupertypes(String name) {
        ClassModel model = site.classOf(name);
        return model == null ? Stream.of(name)
                : Stream.concat(Stream.of(name),
                        Stream.concat(Stream.ofNullable(model.superName), model.interfaces.stream())
                                .flatMap(this::withSupertypes));
    }
}
