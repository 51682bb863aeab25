package dev.detsim.agent.rewrite;

import dev.detsim.agent.rewrite.JdkCalls.Kind;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Classifies the receiver of a call at run time, by the rules for the nearest JDK class among its supertypes. */
public final class ObjectKinds {
    private ObjectKinds() {
    }

    /** Returns one of the kinds of {@code DetsimObjectKinds} for the objects of a class. */
    public static int of(Class<?> type) {
        return switch (kindOf(type)) {
            case ALWAYS, RELEASE -> DetsimObjectKinds.THREAD_SAFE;
            case FREQUENT -> DetsimObjectKinds.FREQUENT;
            case PLAIN, RARE -> DetsimObjectKinds.PLAIN;
            case OBJECT, NEVER -> DetsimObjectKinds.NONE;
        };
    }

    /** The JDK's internal classes differ between platforms and versions, so only their exported supertypes count. */
    static Kind kindOf(Class<?> type) {
        if (type.isArray()) {
            return Kind.PLAIN;
        }
        if (type.isHidden() || type.isEnum()) {
            return Kind.NEVER;
        }
        Class<?> exported = type;
        while (!isExportedByJdk(exported)) {
            exported = exported.getSuperclass();
        }
        Kind kind = ruleFor(exported);
        return kind == Kind.OBJECT && isOfJdk(type) && type != Object.class ? byInterfaces(type).orElse(Kind.PLAIN)
                : kind;
    }

    private static Optional<Kind> byInterfaces(Class<?> type) {
        return Stream.<Class<?>>iterate(type, c -> c != null, Class::getSuperclass)
                .flatMap(c -> Stream.of(c.getInterfaces()))
                .filter(c -> isExportedByJdk(c) && c.getMethods().length > 0).map(ObjectKinds::ruleFor)
                .filter(kind -> kind != Kind.OBJECT).findFirst();
    }

    private static Kind ruleFor(Class<?> type) {
        return JdkCalls.PRODUCT.ofClass(Type.getInternalName(type));
    }

    private static boolean isExportedByJdk(Class<?> type) {
        return isOfJdk(type) && type.getModule().getDescriptor().exports().stream()
                .anyMatch(export -> !export.isQualified() && export.source().equals(type.getPackageName()));
    }

    private static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return type.getModule().getLayer() == ModuleLayer.boot()
                && (loader == null || loader == ClassLoader.getPlatformClassLoader());
    }
}
