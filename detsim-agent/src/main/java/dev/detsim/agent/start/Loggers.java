package dev.detsim.agent.start;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.agent.statics.ShareList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The classes of SLF4J and Logback. Each process has its own, unless the user shares them. SLF4J without a provider is shared, too: it has
 * no levels or appenders, and every process would search the class path and print the same warning.
 */
final class Loggers {
    private static final List<String> PACKAGES = List.of("org.slf4j.", "ch.qos.logback.");
    private static final String OWN = PACKAGES.stream().map(name -> ",-" + name).collect(Collectors.joining());
    private static final String FACTORY = "org/slf4j/LoggerFactory";
    private static final boolean ASKED_BY_ENVIRONMENT =
            hasOrdinaryTests(key -> OptionLookup.find(System.getenv(), key));

    private Loggers() {
    }

    /** Whether a class is one of them, by its internal name. */
    static boolean contain(String name) {
        return PACKAGES.stream().anyMatch(name.replace('/', '.')::startsWith);
    }

    /**
     * The value of {@code detsim.share}, with the loggers taken off where processes have their own. That has to be known from the first
     * class on: Surefire loads a test before there is an engine, and how a class is rewritten depends on those that it calls.
     */
    static @Nullable String share() {
        String asked = OptionProperties.find(ShareList.PROPERTY);
        if (asked != null && isSharedBy(asked)) {
            return asked;
        }
        if (DetsimClasses.early.contains(FACTORY)) {
            return shareLoaded(asked);
        }
        return ASKED_BY_ENVIRONMENT || hasOrdinaryTests(OptionProperties::find) || !Provider.IS_SHARED
                ? Objects.toString(asked, "") + OWN : asked;
    }

    private static boolean isSharedBy(String names) {
        for (String part : names.split(",", -1)) {
            String name = part.strip();
            if (contain(name) || name.endsWith(".") && PACKAGES.stream().anyMatch(own -> own.startsWith(name))) {
                return true;
            }
        }
        return false;
    }

    /** An agent that attaches after SLF4J was loaded cannot separate it. The property tells the JVMs that run a seed again. */
    private static String shareLoaded(@Nullable String asked) {
        String names = (asked == null ? "" : asked + ",") + PACKAGES.stream()
                .filter(name -> ClassPath.has(name.replace('.', '/'))).collect(Collectors.joining(","));
        if (isSharedBy(names)) {
            System.setProperty(ShareList.PROPERTY, names);
        }
        return names;
    }

    /** Nested, so that the class path is searched only once, and only if needed. */
    private static final class Provider {
        /** False if SLF4J itself is not visible, since another class loader may have both. */
        static final boolean IS_SHARED = ClassPath.has(FACTORY + ".class")
                && !ClassPath.has("ch/qos/logback/core/Appender.class") && isMissing();

        private static boolean isMissing() {
            return !ClassPath.has("META-INF/services/org.slf4j.spi.SLF4JServiceProvider")
                    && !ClassPath.has("org/slf4j/impl/StaticLoggerBinder.class")
                    && System.getProperty("slf4j.provider") == null;
        }
    }

    /** Returns whether an option lets plain tests run in worlds. */
    private static boolean hasOrdinaryTests(Function<String, @Nullable String> options) {
        return isOn(options.apply("detsim.all")) || isOn(options.apply("detsim.hunt"))
                || Objects.toString(options.apply("detsim.enumerate"), "").contains("error-handling");
    }

    private static boolean isOn(@Nullable String value) {
        return value != null && !OptionLookup.isFalse(value) && !value.equalsIgnoreCase("none");
    }
}
