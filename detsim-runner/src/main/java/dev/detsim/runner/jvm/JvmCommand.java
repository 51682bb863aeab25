package dev.detsim.runner.jvm;

import dev.detsim.core.run.EarlyClasses;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What makes another JVM one like this: the arguments of its launcher, and what it is told when it has started. */
final class JvmCommand {
    private static final List<String> PRINTS = List.of("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8");

    private JvmCommand() {
    }

    /** All but the launcher itself. */
    static List<String> arguments(ThisJvm jvm, Conditions conditions, Class<?> main, String argument) {
        var command = new ArrayList<>(kept(jvm, conditions));
        command.addAll(JvmTuning.options(String.join(" ", command), false));
        command.addAll(PRINTS);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, jvm.classPath())));
        command.addAll(JvmArguments.mainClass(main));
        command.add(argument);
        return command;
    }

    private static List<String> kept(ThisJvm jvm, Conditions conditions) {
        return conditions.appliedTo(
                jvm.arguments().stream().filter(JvmArguments::isInherited).toList());
    }

    /** The options of a JVM that is started by hand for one seed; {@code settings} take the place of all knobs. */
    static List<String> replay(ThisJvm jvm, List<String> settings) {
        var kept = kept(jvm, Conditions.REPLAY).stream()
                .filter(given -> !given.startsWith("-D") || !Knob.isMeantBy(given.substring(2).replaceFirst("=.*", "")))
                .toList();
        var properties = handedOn(jvm.properties()).stream()
                .filter(name -> !JvmArguments.describesJdk(name) && !Knob.isMeantBy(name))
                .map(name -> "-D" + name + "=" + jvm.properties().getProperty(name)).filter(one -> !kept.contains(one));
        var collector = JvmTuning.options(String.join(" ", kept), true).stream();
        return Stream.of(kept.stream(), collector, properties, settings.stream().map("-D"::concat),
                Stream.of("-cp", String.join(File.pathSeparator, jvm.lastingClassPath()))).flatMap(part -> part)
                .toList();
    }

    /** What has changed since the start of this JVM, for the other one to change, too. */
    static Message.Settings settings(ThisJvm jvm, Conditions conditions) {
        var properties = new TreeMap<String, String>();
        handedOn(jvm.properties()).forEach(name -> properties.put(name, jvm.properties().getProperty(name)));
        properties.putAll(conditions.overrides().properties());
        return new Message.Settings(properties,
                conditions.overrides().assertions().map(AssertionStatus::parse)
                        .orElseGet(() -> AssertionStatus.of(jvm.test())),
                AssertionStatus.of(ClassLoader.getPlatformClassLoader()), EarlyClasses.names(),
                conditions.use().load());
    }

    /** The names of the properties that must be the same in both. */
    static List<String> handedOn(Properties all) {
        return all.stringPropertyNames().stream().filter(name -> !JvmArguments.describesJvm(name)).sorted().toList();
    }
}
