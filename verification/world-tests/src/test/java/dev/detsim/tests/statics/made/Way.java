package dev.detsim.tests.statics.made;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;

/** All ways in which the JVM comes to initialise a class. */
public enum Way {
    NEW(loader -> use(loader, "makes")),
    READ(loader -> use(loader, "reads")),
    CALL(loader -> use(loader, "calls")),
    REFERENCE(loader -> use(loader, "refers")),
    NAME(loader -> use(loader, "names")),
    NAME_AND_LOADER(loader -> Class.forName(Late.class.getName(), true, loader)),
    REFLECTED_CONSTRUCTOR(loader -> late(loader).getConstructor().newInstance().getClass()),
    REFLECTED_METHOD(loader -> after(loader, late(loader).getMethod("number").invoke(null))),
    REFLECTED_FIELD(loader -> after(loader, late(loader).getField("MARK").get(null))),
    LOOKUP(loader -> lookup().ensureInitialized(late(loader))),
    CONSTRUCTOR_HANDLE(loader -> after(loader,
            lookup().findConstructor(late(loader), MethodType.methodType(void.class)).invoke())),
    METHOD_HANDLE(loader -> after(loader,
            lookup().findStatic(late(loader), "number", MethodType.methodType(int.class)).invoke())),
    FIELD_HANDLE(loader -> after(loader,
            lookup().findStaticGetter(late(loader), "MARK", Object.class).invoke())),
    VAR_HANDLE(loader -> after(loader,
            lookup().findStaticVarHandle(late(loader), "MARK", Object.class).get())),
    DESERIALISATION(Way::deserialised),
    HIDDEN(loader -> hidden()),
    HIDDEN_NESTMATE(loader -> hidden(Lookup.ClassOption.NESTMATE));

    private final Use use;

    Way(Use use) {
        this.use = use;
    }

    /** Initialises the class of a loader, and returns it. */
    private interface Use {
        Class<?> of(ClassLoader loader) throws Throwable;
    }

    /** Initialises the class that the loader has made, or one without a name; returns it. */
    public Class<?> initialize(ClassLoader loader) {
        try {
            return use.of(loader);
        } catch (Throwable e) {
            throw new AssertionError(this + " does not work", e);
        }
    }

    /** Whether the class is one that only its maker knows. */
    public boolean isHidden() {
        return this == HIDDEN || this == HIDDEN_NESTMATE;
    }

    private static Lookup lookup() {
        return MethodHandles.lookup();
    }

    private static Class<?> late(ClassLoader loader) throws ClassNotFoundException {
        return loader.loadClass(Late.class.getName());
    }

    private static Class<?> after(ClassLoader loader, Object used) throws ClassNotFoundException {
        return late(loader);
    }

    private static Class<?> use(ClassLoader loader, String method) throws ReflectiveOperationException {
        loader.loadClass(User.class.getName()).getMethod(method).invoke(null);
        return late(loader);
    }

    private static Class<?> hidden(Lookup.ClassOption... options) throws IllegalAccessException {
        return lookup().defineHiddenClass(MakingLoader.classFile(Late.class), true, options).lookupClass();
    }

    private static Class<?> deserialised(ClassLoader loader) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new Late());
        }
        Register.clear();
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
                return loader.loadClass(description.getName());
            }
        }) {
            return in.readObject().getClass();
        }
    }
}
