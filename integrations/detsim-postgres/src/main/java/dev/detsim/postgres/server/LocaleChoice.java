package dev.detsim.postgres.server;

import dev.detsim.servers.common.ServerException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A way to provide a locale. The C library's language locales are never used, because few machines have the same ones installed.
 *
 * @param options the options for {@code initdb}
 * @param notices a warning if the result lacks the language's rules
 */
record LocaleChoice(List<String> options, List<String> notices) {
    private static final Pattern LANGUAGE = Pattern.compile("([a-z]{2,3})[_-]([A-Z]{2})(\\.(?i:utf-?8))?");
    private static final String UNICODE = "--locale=C.UTF-8";
    private static final String ICU = "--locale-provider=icu";

    /** Returns whether text sorts by the rules of a language. */
    boolean usesIcu() {
        return options.contains(ICU);
    }

    /** Returns whether a locale names a language. */
    static boolean isLanguage(String locale) {
        return LANGUAGE.matcher(locale).matches();
    }

    /** Returns the ways to provide a locale, the closest first. */
    static List<LocaleChoice> of(String locale) throws ServerException {
        if (locale.equals("C") || locale.equals("POSIX")) {
            return List.of(new LocaleChoice(List.of("--locale=C"), List.of()));
        }
        if (locale.matches("C\\.(?i:utf-?8)")) {
            return List.of(new LocaleChoice(List.of(UNICODE), List.of()));
        }
        var language = LANGUAGE.matcher(locale);
        if (!language.matches()) {
            throw new ServerException(
                    "the locale is [" + locale + "]: expected C, C.UTF-8 or a UTF-8 locale such as en_US.utf8");
        }
        String tag = language.group(1) + "-" + language.group(2);
        return List.of(
                new LocaleChoice(List.of(UNICODE, ICU, "--icu-locale=" + tag), List.of()),
                new LocaleChoice(List.of(UNICODE), List.of(
                        "the locale " + locale + " is replaced by C.UTF-8, so text sorts by code point."
                                + " Set detsim.postgres to an installation with ICU")));
    }
}
