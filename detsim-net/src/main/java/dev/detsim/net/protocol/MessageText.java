package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.WireText;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.ByteText;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.value.ValueText;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Shows the message of a call in one line, without secrets. It runs none of the program's code. Use it in real mode. */
public final class MessageText {
    /** Maximum number of characters that are shown. */
    private static final int MAX_SHOWN = 160;
    /** The fields of a binary message have no names, so only its method can tell that it has a secret. */
    private static final Pattern WITH_SECRETS =
            Pattern.compile("(?i)auth(?!or(?!i[sz]))|log_?[io]n|sign_?(in|up)|passw|secret|token|credential|api_?key");
    private static final Pattern LINE_BREAKS = Pattern.compile("[\\p{Cntrl}\\u0085\\u2028\\u2029]");

    private MessageText() {
    }

    /** Returns the text of a {@linkplain dev.detsim.Call.Message#value value}. */
    public static String of(String method, Object value) {
        String text = switch (value) {
            case byte[] bytes -> ofBytes(method, bytes);
            case String string -> ofBytes(method, string.getBytes(UTF_8));
            default -> Secrets.mask(new ValueText().of(value, ""));
        };
        return LINE_BREAKS.matcher(text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text)
                .replaceAll(" ");
    }

    /** Short text is often a valid protobuf message by chance. A message whose first field is a string begins with a line break. */
    private static String ofBytes(String method, byte[] bytes) {
        if (WITH_SECRETS.matcher(method).find()) {
            return Secrets.MASK;
        }
        ByteBuffer all = ByteBuffer.wrap(bytes);
        boolean isText = WireText.exactly(all).filter(text -> !text.isEmpty() && text.charAt(0) > ' ').isPresent();
        return (isText ? Optional.<String>empty() : Protobuf.text(all))
                .or(() -> ByteText.quoted(bytes, 0, bytes.length))
                .orElse(size(bytes.length));
    }

    static String size(int bytes) {
        return bytes + (bytes == 1 ? " byte" : " bytes");
    }

    /** Returns the words that follow a request with this deadline. */
    public static String deadline(Optional<Duration> deadline) {
        return deadline.map(left -> " (deadline " + Durations.text(TimeUnit.NANOSECONDS.convert(left)) + ")")
                .orElse("");
    }
}
