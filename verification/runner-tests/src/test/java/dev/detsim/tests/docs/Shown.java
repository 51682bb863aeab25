package dev.detsim.tests.docs;

import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.jvm.LaunchTool;
import java.util.stream.Stream;

/** Output that documents show. Numbers are compared as such, whatever they are: they follow each change of the scheduler. */
public final class Shown {
    private Shown() {
    }

    /** The text with a sign for each number, hash and fingerprint. This is a build of several modules, whose commands have an option more. */
    public static String withoutNumbers(String text) {
        return withoutOptionsOfThisBuild(text).replaceAll(" \"?-Ddetsim.fingerprint=props:\\S*", "")
                .replaceAll("(?m)^(# environment fingerprint|Fingerprint:) .*$", "fingerprint")
                .replaceAll("(?<= by detsim )\\S+", "")
                .replaceAll("(?m)^(Fast replay|Node output|Full report|Trace viewer): .*/detsim/", "$1: ")
                .replaceAll("(?m)(?<=^Keep as a regression test: .{0,2000})/\\S*/(?=src/test/|target/)", "")
                .replaceAll("(Twin plans: |-Ddetsim.plan=)\\S*/detsim/", "$1")
                .replace(" \"-Dsurefire.failIfNoSpecifiedTests=false\"", "")
                .replaceAll("(hash |checksum )[0-9a-f]+", "$1#")
                .replaceAll(" *[0-9][0-9,.]*", " #");
    }

    /** A reproduce command repeats the options with which these tests were started, such as {@code -Pquick} or {@code -Dgroups=slow}. */
    private static String withoutOptionsOfThisBuild(String text) {
        var tool = LaunchTool.of(System.getProperties(), System.getenv());
        var properties = tool.properties();
        var profiles = Stream.of(tool.task().split(" ")).filter(word -> word.startsWith("-P"));
        return Stream.concat(profiles, properties.printable().map(Shell::word))
                .reduce(text, (rest, word) -> rest.replace(" " + word, ""))
                .replace(properties.advice().map("\n  "::concat).orElse(""), "");
    }
}
