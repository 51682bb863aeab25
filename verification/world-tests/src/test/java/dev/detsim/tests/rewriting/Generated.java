package dev.detsim.tests.rewriting;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.constant.ClassDesc;
import java.lang.reflect.InvocationTargetException;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A class loader for classes that javac does not write. The agent finds their class files, and takes them for the project's own. */
public final class Generated extends ClassLoader {
    static final int PUBLIC_STATIC = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
    private static final ClassFile FILES = ClassFile.of(ClassFile.ClassHierarchyResolverOption
            .of(ClassHierarchyResolver.defaultResolver()
                    .orElse(_ -> ClassHierarchyResolver.ClassHierarchyInfo.ofClass(CD_Object))));
    private final Map<String, byte[]> classFiles = new TreeMap<>();

    /** Creates a loader without classes. */
    public Generated() {
        super(Generated.class.getClassLoader());
    }

    /** Adds a public class with this major version. */
    public Generated with(ClassDesc name, int version, Consumer<ClassBuilder> members) {
        classFiles.put(file(name.packageName() + "." + name.displayName()), FILES.build(name,
                type -> members.accept(type.withVersion(version, 0).withFlags(ClassFile.ACC_PUBLIC))));
        return this;
    }

    /** Adds a public constructor without parameters. */
    public static ClassBuilder constructor(ClassBuilder type, ClassDesc parent) {
        return type.withSuperclass(parent).withMethodBody(INIT_NAME, MTD_void, ClassFile.ACC_PUBLIC,
                code -> code.aload(0).invokespecial(parent, INIT_NAME, MTD_void).return_());
    }

    /** Calls a public method without parameters, on a new instance unless it is static. */
    Object call(ClassDesc name, String method) throws Exception {
        var type = loadClass(name.packageName() + "." + name.displayName());
        var called = type.getMethod(method);
        try {
            return called.invoke(
                    (called.getModifiers() & ClassFile.ACC_STATIC) != 0 ? null : type.getConstructor().newInstance());
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        }
    }

    private static String file(String name) {
        return name.replace('.', '/') + ".class";
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] classFile = classFiles.get(file(name));
        if (classFile == null) {
            throw new ClassNotFoundException(name);
        }
        var directory = Generated.class.getProtectionDomain().getCodeSource().getLocation();
        return defineClass(name, classFile, 0, classFile.length,
                new ProtectionDomain(new CodeSource(directory, new CodeSigner[0]), null));
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        byte[] classFile = classFiles.get(name);
        return classFile == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(classFile);
    }
}
