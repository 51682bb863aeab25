package dev.detsim.runner.common.exchange;

import com.google.gson.ExclusionStrategy;
import com.google.gson.FieldAttributes;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.gson.Strictness;
import com.google.gson.ToNumberPolicy;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import dev.detsim.core.secret.Secrets;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.time.temporal.Temporal;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON. A record is an object, an empty {@link Optional} is an absent member, and a constant or a time is its text. Secrets in
 * strings are masked, except in the members that detsim composes from names.
 */
public final class Json {
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    /** The members with names, paths, commands and plans. The values in commands and plans were masked when those were written. */
    private static final Pattern COMPOSED = Pattern.compile(
            "subject|module|script|command|keep|plan|faults|fingerprint|ids|hash|detsim\\.(?!command).+");

    /** The members with the names of tests, which can include the values of parameters. */
    private static final Pattern TESTS = Pattern.compile("test|failed");

    private Json() {
    }

    private static GsonBuilder builder() {
        JsonSerializer<Object> asText = (value, type, context) -> new JsonPrimitive(value.toString());
        return new GsonBuilder().setStrictness(Strictness.STRICT).setObjectToNumberStrategy(ToNumberPolicy.BIG_DECIMAL)
                .registerTypeAdapter(String.class, new Texts().nullSafe())
                .registerTypeHierarchyAdapter(Enum.class, asText)
                .registerTypeHierarchyAdapter(Temporal.class, asText).registerTypeAdapterFactory(new Optionals())
                .setExclusionStrategies(new Unwritten());
    }

    /** Returns a value in indented lines, without a line break at the end. */
    public static String write(Object value) {
        return text(builder().disableHtmlEscaping().setPrettyPrinting().create(), value);
    }

    /** Returns a value in one line. */
    public static String line(Object value) {
        return text(builder().disableHtmlEscaping().create(), value);
    }

    /** Does the same for an HTML script element. No string can end that element, or start a comment in it. */
    public static String forScript(Object value) {
        return text(builder().create(), value);
    }

    /** Returns a record in one line that {@link #decode} reads. */
    public static String encode(Record value) {
        return text(Records.GSON, value);
    }

    /** Half of a surrogate pair becomes U+FFFD, because strict parsers such as jq reject it even if it is escaped. */
    private static String text(Gson gson, Object value) {
        var text = new StringWriter();
        var out = new MemberWriter(text);
        try {
            out.setFormattingStyle(gson.newJsonWriter(text).getFormattingStyle());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        gson.toJson(value, value.getClass(), out);
        return HALF_PAIR.matcher(text.toString()).replaceAll("\uFFFD");
    }

    /** Returns a result of {@link #read} in a form that is written as it is, because it has been masked before. */
    public static Object unchanged(Object read) {
        return new Gson().toJsonTree(read);
    }

    /** Reads the result of {@link #encode}. */
    public static <T extends Record> T decode(String line, Class<T> type) {
        return Records.GSON.fromJson(line, type);
    }

    /** Returns a text as maps, lists, strings, {@code BigDecimal}s and booleans. Throws {@link IllegalArgumentException} if it is no JSON. */
    public static @Nullable Object read(String text) {
        Gson gson = builder().create();
        var reader = gson.newJsonReader(new StringReader(text));
        try {
            Object value = gson.getAdapter(Object.class).read(reader);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new IOException("text follows the value");
            }
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException("expected valid JSON" + reader.toString().replaceFirst("^\\w+", ""), e);
        }
    }

    private static final class Records {
        static final Gson GSON = builder().serializeNulls().create();
    }

    /** Remembers the member to which the next string, or array of strings, belongs. */
    private static final class MemberWriter extends JsonWriter {
        private String member = "";

        MemberWriter(StringWriter text) {
            super(text);
        }

        @Override
        public JsonWriter name(String name) throws IOException {
            member = name;
            return super.name(name);
        }
    }

    private static final class Texts extends TypeAdapter<String> {
        @Override
        public void write(JsonWriter out, String text) throws IOException {
            String member = out instanceof MemberWriter writer ? writer.member : "";
            if (COMPOSED.matcher(member).matches()) {
                out.value(text);
            } else {
                out.value(TESTS.matcher(member).matches() ? Secrets.maskTestName(text) : Secrets.mask(text));
            }
        }

        @Override
        public String read(JsonReader in) throws IOException {
            return in.nextString();
        }
    }

    private static final class Unwritten implements ExclusionStrategy {
        @Override
        public boolean shouldSkipField(FieldAttributes field) {
            return field.getAnnotation(NotWritten.class) != null;
        }

        @Override
        public boolean shouldSkipClass(Class<?> type) {
            return false;
        }
    }

    private static final class Optionals implements TypeAdapterFactory {
        @Override
        @SuppressWarnings("unchecked") // T is Optional.
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
            if (type.getRawType() != Optional.class) {
                return null;
            }
            var content = (TypeAdapter<Object>) gson.getAdapter(TypeToken.get(
                    type.getType() instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0]
                            : Object.class));
            return (TypeAdapter<T>) new TypeAdapter<Optional<Object>>() {
                @Override
                public void write(JsonWriter out, Optional<Object> value) throws IOException {
                    content.write(out, value.orElse(null));
                }

                @Override
                public Optional<Object> read(JsonReader in) throws IOException {
                    return Optional.ofNullable(content.read(in));
                }
            };
        }
    }
}
