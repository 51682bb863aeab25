package dev.detsim.tests.builds;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The ways to run the tests of the project in {@code builds/bugs}. */
enum BuildTool {
    SUREFIRE, FAILSAFE, MAVEN_PLUGIN, GRADLE_PLUGIN, GRADLE;

    static final String PASSWORD = "opensesame";
    /** The value without which the project skips its tests, quoted for a shell. */
    private static final String SIGN = "'it'\\''s \"open\" -Pnow!\n$HOME ${project.version} `id` \\ *'";

    boolean isGradle() {
        return this == GRADLE || this == GRADLE_PLUGIN;
    }

    /** Creates the project on JDK 17. Without a plugin, plain tests can be simulated only on JDK 25. */
    UserProject create(Path directory, boolean hasPlainTests) throws IOException {
        boolean isPlugin = this == MAVEN_PLUGIN || this == GRADLE_PLUGIN;
        var project =
                UserProject.create(directory, hasPlainTests && !isPlugin ? "25" : "17", "5.13.4", List.of("bugs"));
        if (this == GRADLE_PLUGIN) {
            project.edit("build.gradle", "id 'java'", "id 'dev.detsim'");
            // Only the plugin can know a property that reaches the tests under another name.
            project.edit("build.gradle", "gradleProperty\\('shop.sign'", "gradleProperty('sign'");
        }
        return project;
    }

    /** Returns the command that runs tests, each as {@code Class} or {@code Class#method}, with options such as {@code seeds}. */
    String command(List<String> tests, Map<String, String> options, boolean hasPlainTests) {
        var names = String.join(",", tests);
        var filters = tests.stream().map(test -> " --tests " + test.replace('#', '.')).collect(Collectors.joining());
        var command = switch (this) {
            case SUREFIRE -> "./mvnw test -Punit -Dtest=" + names + " -Dshop.sign=";
            case FAILSAFE -> "./mvnw verify -Pintegration -Dit.test=" + names + " -Dshop.sign=";
            case MAVEN_PLUGIN -> "./mvnw dev.detsim:detsim-maven-plugin:test -Punit -Dtest=" + names + " -Dshop.sign=";
            case GRADLE_PLUGIN ->
                "./gradlew " + (hasPlainTests ? "detsimTest" : "test") + filters + " -Dshop.open=true -Psign=";
            case GRADLE -> "./gradlew test --rerun" + filters + " -Dshop.open=true -Pshop.sign=";
        } + SIGN + (isGradle() ? " -P" : " -D") + "shop.db=postgres://shop:" + PASSWORD + "@db/shop";
        var settings = options.entrySet().stream()
                .map(option -> (this == GRADLE ? "DETSIM_" + option.getKey().toUpperCase(Locale.ROOT)
                        : "-Ddetsim." + option.getKey()) + "=" + option.getValue())
                .sorted().collect(Collectors.joining(" "));
        return this == GRADLE ? settings + " " + command : command + " " + settings;
    }
}
