package dev.detsim.runner.jvm;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.secret.Secrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.StreamCorruptedException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages between JVMs into bytes and back, by the JDK's serialization. Records travel by their components, so that
 * an option that is added to a record arrives without further code; nothing needs to be serializable but what the JDK's own
 * types are.
 */
public final class Codec {
    /** Maximum number of events in the stored outline of a failed run. */
    private static final int STORED_EVENTS = 1 << 14;

    /** The classes that a stored result can have, and arrays of them. */
    private static final Pattern OF_RESULTS = Pattern.compile("\\[+[BCDFIJSZ]|(\\[+L)?("
            + "dev\\.detsim\\.(?!.*\\$(Class|Method)Form)[\\w.$]+|java\\.time\\.Ser|java\\.io\\.File|java\\.net\\.URI"
            + "|org\\.junit\\.platform\\.engine\\.(TestDescriptor\\$Type|support\\.descriptor\\.\\w+)"
            + "|java\\.lang\\.(Object|String|Number|Integer|Long|Short|Byte|Double|Float|Boolean|Character|Enum"
            + "|StackTraceElement|Throwable|Error|AssertionError)"
            + "|java\\.util\\.(CollSer|ArrayList|(Linked)?Hash(Map|Set)|Tree(Map|Set)|EnumMap|Arrays\\$ArrayList"
            + "|Collections\\$(Empty|Unmodifiable|Singleton)\\w+));?");

    private Codec() {
    }

    /** The bytes of a value. A result outside a message is meant for a file, which keeps less of its outline. */
    public static byte[] encoded(Object value) throws IOException {
        return encoded(value, false);
    }

    /** Returns the bytes of a value for a file that outlasts the test run. Secrets in its strings are masked. */
    public static byte[] masked(Object value) throws IOException {
        return encoded(value, true);
    }

    private static byte[] encoded(Object value, boolean masks) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new Writer(bytes, masks)) {
            out.writeObject(value instanceof RunResult run ? Outlines.thinned(run, run.passed() ? 0 : STORED_EVENTS)
                    : value);
        }
        return bytes.toByteArray();
    }

    /** The value of such bytes. */
    public static Object decoded(byte[] bytes) throws IOException, ClassNotFoundException {
        return decoded(bytes, false);
    }

    /** Returns the result in bytes from a file, which anybody may have written. Only the classes that a result consists of are accepted. */
    public static RunResult storedResult(byte[] bytes) throws IOException, ClassNotFoundException {
        return stored(bytes, RunResult.class);
    }

    /** Returns a record of detsim from a file, under the same restrictions. */
    public static <T> T stored(byte[] bytes, Class<T> type) throws IOException, ClassNotFoundException {
        var value = decoded(bytes, true);
        if (type.isInstance(value)) {
            return type.cast(value);
        }
        throw new StreamCorruptedException("it is no result");
    }

    private static Object decoded(byte[] bytes, boolean isStored) throws IOException, ClassNotFoundException {
        try (var in = new Reader(bytes, isStored)) {
            return in.readObject();
        } catch (EOFException cut) {
            throw new StreamCorruptedException("a message of " + bytes.length + " bytes that is cut off");
        }
    }

    private static Class<?> named(String name) throws ClassNotFoundException {
        return Class.forName(name, false, Codec.class.getClassLoader());
    }

    private static final class Writer extends ObjectOutputStream {
        private final boolean masks;

        Writer(OutputStream out, boolean masks) throws IOException {
            super(out);
            this.masks = masks;
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) {
            return switch (value) {
                case String text when masks -> Secrets.mask(text);
                case Part part -> part;
                case Record record -> RecordForm.of(record);
                case Optional<?> optional -> new OptionalForm(optional.orElse(null));
                case Method method -> new MethodForm(method.getDeclaringClass().getName(), method.toString());
                case EscapeError refused -> refused;
                case Throwable thrown -> Thrown.of(thrown);
                default -> value;
            };
        }
    }

    /** Initialises no class. */
    private static final class Reader extends ObjectInputStream {
        private final boolean isStored;

        Reader(byte[] bytes, boolean isStored) throws IOException {
            super(new ByteArrayInputStream(bytes));
            this.isStored = isStored;
            enableResolveObject(true);
            if (isStored) {
                // Hash tables ask for up to four times their size in advance.
                setObjectInputFilter(
                        ObjectInputFilter.Config.createFilter("maxdepth=1000;maxarray=" + 4L * bytes.length));
            } else {
                // The project's jdk.serialFilter is meant for its own streams. Only detsim's other JVM writes to this one.
                setObjectInputFilter(_ -> ObjectInputFilter.Status.ALLOWED);
            }
        }

        private void check(String type) throws InvalidClassException {
            if (isStored && !OF_RESULTS.matcher(type).matches()) {
                throw new InvalidClassException("the class [" + type + "] is not allowed in a result");
            }
        }

        @Override
        protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
            check(Proxy.class.getName());
            return super.resolveProxyClass(interfaces);
        }

        @Override
        protected Object resolveObject(Object read) throws InvalidClassException {
            if (read instanceof RecordForm record) {
                check(record.type);
            }
            try {
                return read instanceof Form form ? form.value() : read;
            } catch (ReflectiveOperationException other) {
                throw new InvalidClassException("the other JVM has other classes: " + other);
            }
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
            try {
                Class<?> found = named(type.getName());
                // Other classes can be named, as the source of a test does, but have no instances in a stream.
                if (Serializable.class.isAssignableFrom(found)) {
                    check(type.getName());
                }
                return found;
            } catch (ClassNotFoundException primitive) {
                check(type.getName());
                return super.resolveClass(type);
            }
        }
    }

    /** A record that is written as the JDK writes it. */
    interface Part extends Serializable {
    }

    /** Stands for a value on its way. */
    interface Form extends Part {
        /** The value, as it was or as it is understood here. */
        Object value() throws ReflectiveOperationException;
    }

    private record RecordForm(String type, Object[] values) implements Form {
        static RecordForm of(Record value) {
            var values = RecordMembers.valuesOf(value).toArray();
            // A class that is written as it is may be initialised by that.
            Arrays.setAll(values,
                    index -> values[index] instanceof Class<?> type ? new ClassForm(type.getName()) : values[index]);
            return new RecordForm(value.getClass().getName(), values);
        }

        @Override
        public Object value() throws ReflectiveOperationException {
            var record = named(type);
            if (!record.isRecord()) {
                throw new NoSuchMethodException("the class [" + type + "] is no record");
            }
            var constructor = RecordMembers.of(record).constructor();
            try {
                return constructor.newInstance(values);
            } catch (IllegalArgumentException otherComponents) {
                throw new NoSuchMethodException("the record [" + type + "] has other components");
            }
        }
    }

    private record OptionalForm(@Nullable Object content) implements Form {
        @Override
        public Object value() {
            return Optional.ofNullable(content);
        }
    }

    private record ClassForm(String name) implements Form {
        @Override
        public Object value() throws ClassNotFoundException {
            return named(name);
        }
    }

    private record MethodForm(String type, String signature) implements Form {
        @Override
        public Object value() throws ReflectiveOperationException {
            return Stream.of(named(type).getDeclaredMethods()).filter(method -> method.toString().equals(signature))
                    .findFirst().orElseThrow(() -> new NoSuchMethodException(signature));
        }
    }
}
