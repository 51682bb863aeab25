package dev.detsim.tests.verdict;

import java.nio.file.Path;
import java.util.stream.Stream;

/** The options that {@link OptionPairsTest} combines. */
enum Option {
    /** A budget that is used up at once, so that only the guaranteed runs take place. */
    BUDGET("budget=1ms"),
    /** A budget that is never used up. */
    AMPLE_BUDGET("budget=1000h"),
    BASELINE("baseline={inputs}/baseline.txt"),
    CORPUS("corpus={inputs}/corpus"),
    FORKS("forks=1"),
    SHARDS("shards=2 results={inputs}/results shard=merge"),
    PROVE("prove={inputs}/before.json"),
    /** Each row meets the only condition, so a passing build must list it as met. */
    CONDITIONS("conditions=fail"),
    PER_METHOD("perMethod=true"),
    /** Another method of each plain JUnit class starts a process. */
    FALLBACK("");

    private final String settings;

    Option(String settings) {
        this.settings = settings;
    }

    /** Returns the settings, given a directory with the files of an earlier build. */
    Stream<String> settings(Path inputs) {
        return Stream.of(settings.split(" ")).filter(setting -> !setting.isEmpty())
                .map(setting -> setting.replace("{inputs}", inputs.toString()));
    }
}
