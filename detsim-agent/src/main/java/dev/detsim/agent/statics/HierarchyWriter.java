package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** A class writer that computes stack map frames without loading classes of the application. */
final class HierarchyWriter extends ClassWriter {
    private static final String OBJECT = "java/lang/Object";
    private final Hierarchy classes;

    /** {@code original}, if not null, provides the constant pool, so that no {@code ldc} instruction grows. */
    HierarchyWriter(@Nullable ClassReader original, int flags, Hierarchy classes) {
        super(original, flags);
        this.classes = classes;
    }

    @Override
    protected String getCommonSuperClass(String one, String other) {
        List<String> common = ancestors(one);
        common.retainAll(ancestors(other));
        return common.isEmpty() ? OBJECT : common.getFirst();
    }

    private List<String> ancestors(String type) {
        List<String> names = new ArrayList<>();
        for (String name = type; name != null; name = superOf(name)) {
            names.add(name);
        }
        return names;
    }

    private @Nullable String superOf(String name) {
        ClassModel model = classes.get(name);
        if (model != null) {
            return model.superName;
        }
        try {
            Class<?> parent =
                    Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()).getSuperclass();
            return parent == null ? null : parent.getName().replace('.', '/');
        } catch (ClassNotFoundException notOfTheJdk) {
            return null;
        }
    }
}
