package dev.detsim.tests.docs;

/** Output that documents show. Numbers are compared as such, whatever they are: they follow each change of the scheduler. */
public final class Shown {
    private Shown() {
    }

    /** The text with a sign for each number, hash and fingerprint. This is a build of several modules, whose commands have an option more. */
    public static String withoutNumbers(String text) {
        return text.replaceAll("(?m)^(# environment fingerprint|Fingerprint:) .*$", "fingerprint")
                .replaceAll("(?<= by detsim )\\S+", "")
                .replaceAll("(?m)^(Fast replay|Node output|Full report|Trace viewer): .*/detsim/", "$1: ")
                .replaceAll("(Twin plans: |-Ddetsim.plan=)\\S*/detsim/", "$1")
                .replace(" \"-Dsurefire.failIfNoSpecifiedTests=false\"", "")
                .replaceAll("(hash |checksum )[0-9a-f]+", "$1#")
                .replaceAll(" *[0-9][0-9,.]*", " #");
    }
}
