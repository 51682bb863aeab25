package dev.detsim.runner.finding;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.plan.TestList;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.common.plugin.UserProperties;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one command that runs a seed again, in the form that fits the tool that started the run. It is typed in the root of the build, and
 * means the same to POSIX shells, fish and PowerShell.
 */
public final class ReproduceCommand {
    /** Surefire fails a module that does not have the test, unless it is told not to. */
    private static final String IN_ALL_MODULES = "surefire.failIfNoSpecifiedTests";
    /** What begins a command and stands for the wrapper, too. */
    private static final Pattern PROGRAM = Pattern.compile("^(mvn|gradle)(?= )");
    /** What a name may have that a tool or a shell could take for something else: one character of it, with {@code ?} or {@code *} instead. */
    private static final Pattern SPECIAL = Pattern.compile("[^\\p{L}\\p{N}_.*()' -]|^-");
    /** Surefire trims the name of a method before it compares it, so there is no character left for a {@code ?}. */
    private static final Pattern TRIMMED = Pattern.compile("^[\\x00- ]+|[\\x00- ]+\\z");
    /** An argument that names Maven's modules or profiles, or a task of Gradle. */
    private static final Pattern BUILD_PART = Pattern
            .compile("(?<!\\S)(?:(?:-pl|-P|-f|--projects|--activate-profiles|--file)[ =]?\"?|:)[\\w.,:/!-]++(?!=)");
    private static final String INFERRED =
            "The -P and -D values are this task's system properties, because Gradle hides its command line."
                    + " If you passed others, use those.";

    private ReproduceCommand() {
    }

    /** Returns the command that reproduces a failure. */
    public static String of(LaunchTool tool, Fingerprint fingerprint, Settings options, Failure failure) {
        var properties =
                fingerprint.ofProperties().map(text -> new Setting(Knob.FINGERPRINT, text, Knob.FINGERPRINT.key()));
        return of(tool, failure.test(), failure.first().seed(), options,
                Stream.concat(more(options, failure).stream(), properties.stream()).toList());
    }

    /** What the seed alone does not say. One that ends its JVM needs one to end. */
    public static List<Setting> more(Settings options, Failure failure) {
        var more = new ArrayList<Setting>();
        if (failure.isLost()) {
            more.add(new Setting(Knob.FORKS, "1", Knob.FORKS.key()));
        }
        if (failure.test().isOrdinary() && options.plainTests().selection().isEmpty()) {
            more.add(new Setting(Knob.ALL, "true", Knob.ALL.key()));
        }
        if (!failure.test().before().isEmpty() && options.plainTests().after().isEmpty()) {
            more.add(new Setting(Knob.AFTER, TestList.text(failure.test().before()), Knob.AFTER.key()));
        }
        failure.first().recording().input().map(Recording.Input::sample).filter(sample -> !sample.isEmpty())
                .filter(_ -> options.overrides().sample().isEmpty() && !(options.mode() instanceof Mode.PlanReplay))
                .ifPresent(sample -> more.add(new Setting(Knob.SAMPLE, sample, Knob.SAMPLE.key())));
        failure.date().filter(_ -> !(options.mode() instanceof Mode.PlanReplay))
                .ifPresent(date -> more.add(new Setting(Knob.DATE, date.toString(), Knob.DATE.key())));
        return more;
    }

    /** The command, with every knob that was set and decides about a single run, and {@code more}. */
    public static String of(LaunchTool tool, Subject test, long seed, Settings options, List<Setting> more) {
        var settings = settings(seed, options, more);
        var called = called(tool, options);
        var properties = properties(tool);
        return Secrets.composed(switch (tool.kind()) {
            case MAVEN, MAVEN_MODULES, FAILSAFE, FAILSAFE_MODULES -> append(called,
                    Stream.concat(selection(tool.kind(), called, test), options(settings, properties)));
            case GRADLE -> append(gradle(called, test.selected(), settings), properties.printable());
            case OTHER -> "run %s with the VM option%s %s".formatted(
                    test.qualified(), settings.size() == 1 ? "" : "s",
                    options(settings, properties).collect(Collectors.joining(" ")));
        });
    }

    /** Returns the command that repeats a build of Maven or Gradle with one option changed. */
    public static String ofBuild(LaunchTool tool, Settings options, Setting changed) {
        var called = called(tool, options);
        boolean selectsAll = called.matches(".*(detsim-maven-plugin|detsimTest).*");
        var settings = Stream.concat(options.given().settings().stream()
                .filter(given -> given.knob() != changed.knob() && given.knob() != Knob.COMMAND
                        && !(selectsAll && given.knob() == Knob.ALL && given.text().equals("true"))),
                Stream.of(changed)).toList();
        if (tool.kind() == LaunchTool.Kind.GRADLE) {
            return Secrets.composed(append(gradle(called, Map.of(), settings), properties(tool).printable()));
        }
        var selection = Stream.of("test", "it.test")
                .flatMap(name -> Stream.ofNullable(System.getProperty(name)).map(value -> "-D" + name + "=" + value));
        return Secrets.composed(append(called, Stream.concat(selection, options(settings, properties(tool)))));
    }

    /** Returns the beginning of a command. {@code detsim.command} is free text, in which only the names of the build's parts are safe. */
    private static String called(LaunchTool tool, Settings options) {
        options.output().command()
                .ifPresent(
                        given -> BUILD_PART.matcher(given).results().forEach(part -> Secrets.composed(part.group())));
        var command = options.output().command().map(Secrets::mask).orElse(tool.program() + " " + tool.task());
        return PROGRAM.matcher(command).replaceFirst(Matcher.quoteReplacement(tool.program()));
    }

    /** Returns the lines that tell the user what to add to the command, each after a line break. */
    public static String advice(LaunchTool tool) {
        return properties(tool).advice().map("\n  "::concat).orElse("") + (tool.isInferred() ? "\n  " + INFERRED : "");
    }

    public static List<Setting> settings(long seed, Settings options, List<Setting> more) {
        var one = new Setting(Knob.SEED, Long.toString(seed), Knob.SEED.key());
        return Stream.of(Stream.of(one), more.stream(), options.given().replayed().stream()).flatMap(all -> all)
                .toList();
    }

    private static String append(String command, Stream<String> arguments) {
        return Stream.concat(Stream.of(command), arguments.map(Shell::word)).collect(Collectors.joining(" "));
    }

    /** Surefire runs before Failsafe and must find no test. Failsafe 2 and 3 have different names for one property. */
    private static Stream<String> selection(LaunchTool.Kind kind, String command, Subject test) {
        boolean isFailsafe = kind == LaunchTool.Kind.FAILSAFE || kind == LaunchTool.Kind.FAILSAFE_MODULES;
        var arguments = new ArrayList<String>();
        if (test.selected().isEmpty()) {
            return Stream.empty();
        }
        if (kind != LaunchTool.Kind.MAVEN && !command.contains(IN_ALL_MODULES)) {
            arguments.add("-D" + IN_ALL_MODULES + "=false");
        }
        if (kind == LaunchTool.Kind.FAILSAFE_MODULES) {
            arguments.addAll(List.of("-Dfailsafe.failIfNoSpecifiedTests=false", "-Dit.failIfNoSpecifiedTests=false"));
        }
        arguments.addAll(isFailsafe ? List.of("-Dtest=none", "-Dit.test=" + surefire(test))
                : List.of("-Dtest=" + surefire(test)));
        return arguments.stream();
    }

    /** {@code OrdersTest#pays+ships,OrdersTest?Late#pays}: classes without their packages. */
    private static String surefire(Subject test) {
        return test.selected().entrySet().stream().map(one -> {
            var type = name(one.getKey().replaceFirst(".*\\.", ""), "?");
            var methods = one.getValue().stream().map(method -> name(method, "?")).collect(Collectors.joining("+"));
            return methods.isEmpty() ? type : type + "#" + methods;
        }).collect(Collectors.joining(","));
    }

    /** Gradle does not hand system properties on to the tests; the environment reaches them, and is no reason to run them anew. */
    private static String gradle(String command, Map<String, List<String>> selected, List<Setting> settings) {
        var variables = settings.stream().map(setting -> Shell.word(setting.knob().variable() + "=" + setting.text()));
        var tests = selected.entrySet().stream().flatMap(ReproduceCommand::patterns)
                .map(pattern -> "--tests " + Shell.word(pattern));
        return Stream.of(Stream.of("env"), variables, Stream.of(command, "--rerun"), tests).flatMap(words -> words)
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> patterns(Map.Entry<String, List<String>> one) {
        var type = name(one.getKey(), "*");
        return one.getValue().isEmpty() ? Stream.of(type)
                : one.getValue().stream().map(method -> type + "." + name(method, "*"));
    }

    private static String name(String name, String any) {
        // Surefire's question mark stands for one char, not for a code point.
        return SPECIAL.matcher(TRIMMED.matcher(name).replaceAll("*"))
                .replaceAll(found -> any.repeat(found.group().length()));
    }

    /** {@code detsim.memory} and Jupiter's parameters are no options of the runner, but other values would give another run. */
    private static UserProperties properties(LaunchTool tool) {
        var properties = System.getProperties().stringPropertyNames().stream()
                .filter(name -> OptionLookup.areSame(name, "detsim.memory") || name.startsWith("junit.jupiter."))
                .collect(Collectors.toMap(name -> name, name -> System.getProperty(name, "")));
        var given = tool.properties().withoutSecrets();
        return tool.kind() == LaunchTool.Kind.GRADLE ? given : given.and(UserProperties.of("-D", properties));
    }

    private static Stream<String> options(List<Setting> settings, UserProperties properties) {
        Predicate<Setting> isLast = setting -> setting.knob() == Knob.FINGERPRINT;
        return Stream
                .of(settings.stream().filter(isLast.negate()).map(setting -> "-D" + setting), properties.printable(),
                        settings.stream().filter(isLast).map(setting -> "-D" + setting))
                .flatMap(words -> words);
    }
}
