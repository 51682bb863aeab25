package dev.detsim.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Git repository with a gate and two slices. The module {@code a} has fast and slow tests, and {@code b} is a slow module. */
final class SampleRepository {
    static final String SLICES = "gate a GateTest\nfirst a *\nsecond b *\n";
    static final String POM = "<artifactId>detsim-parent</artifactId>";
    static final String SLOW_METHOD = "    @Tag(\"slow\")\n    @Test\n    void slow() {\n    }\n";

    final Path root;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    /** Creates the repository at turn 0, which has changed nothing but its counter. */
    SampleRepository(Path root) {
        this.root = root;
        new Git(root).run("init", "--quiet", "--initial-branch=main");
        write(".gitignore", "target/");
        write(".ci/slices", SLICES);
        write(".ci/skips", "");
        write(".ci/times", "a:p.GateTest 88\na:p.MixedTest 4\nb:p.ServerTest 4\nb:p.OtherTest 4");
        write("a/pom.xml", POM);
        write("b/pom.xml", POM + "<groups>${slowModule.groups}</groups>");
        test("a", "GateTest", SLOW_METHOD);
        test("a", "MixedTest", "    @Test\n    void fast() {\n    }\n\n" + SLOW_METHOD);
        test("b", "ServerTest", "    @Test\n    void slow() {\n        Servers.start(\"shop\");\n    }\n");
        test("b", "OtherTest", SLOW_METHOD);
        commit();
        startTurn(0);
    }

    void write(String file, String text) {
        TextFiles.write(root.resolve(file), Stream.of(text));
    }

    void test(String module, String name, String members) {
        write(module + "/src/test/java/p/" + name + ".java", "class " + name + " {\n" + members + "}");
    }

    void startTurn(int number) {
        write(".ci/turn", String.valueOf(number));
        commit();
    }

    void commit() {
        var git = new Git(root);
        git.run("add", "--all");
        git.run("-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit",
                "--quiet", "--no-verify", "--allow-empty", "--message=Change");
    }

    /** Writes a report of the class {@code p.NAME}. Each case is the name of a test, followed by any elements of its result. */
    void report(String directory, String module, String name, int seconds, String... cases) {
        String type = "p." + name;
        var tests = Stream.of(cases).map(test -> "<testcase classname='%s' name='%s</testcase>".formatted(type,
                test.replaceFirst("(?=<|$)", "'>")));
        write("%s/%s/target/surefire-reports/TEST-%s.xml".formatted(directory, module, type),
                "<testsuite name='%s' time='%d'>%s</testsuite>".formatted(type, seconds,
                        String.join("", tests.toList())));
    }

    /** Runs a command of {@link Main}, and returns its output. */
    String ci(String... arguments) {
        printed.reset();
        new Main(root, new PrintStream(printed, true, UTF_8)).execute(List.of(arguments));
        return printed.toString(UTF_8);
    }

    /** Returns the lines of the last plan. */
    List<String> plan() {
        return TextFiles.read(root.resolve("target/ci/plan")).lines().toList();
    }
}
