package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdkFinderTest {
    private final Path root;
    private final Map<String, String> environment = new HashMap<>();

    JdkFinderTest(@TempDir Path root) {
        this.root = root;
    }

    private Path install(String directory, String version) throws IOException {
        var home = root.resolve(directory);
        Files.createDirectories(home.resolve("bin"));
        assertThat(Files.createFile(JdkFinder.launcher(home)).toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"x\"\r\nJAVA_VERSION=\"" + version + "\"\r\n");
        return home;
    }

    private Path find(int release) {
        return new JdkFinder(environment, root.resolve("user"), root).find(release);
    }

    @ParameterizedTest
    @ValueSource(strings = {"user/.sdkman/candidates/java/25.0.1-tem", "user/.jdks/temurin 25", "user/.gradle/jdks/x",
        "user/Library/Java/JavaVirtualMachines/x/Contents/Home", "Library/Java/JavaVirtualMachines/x.jdk/Contents/Home",
        "opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
        "home/linuxbrew/.linuxbrew/opt/openjdk/libexec",
        "usr/lib/jvm/java-25", "usr/lib64/jvm/java-25", "usr/java/jdk-25", "usr/local/openjdk-25", "opt/jdk-25",
        "opt/java/openjdk", "opt/hostedtoolcache/Java_Zulu_jdk/25.0.1-8/x64", "Program Files/Microsoft/jdk-25",
        "user/.asdf/installs/java/temurin-25", "user/.local/share/mise/installs/java/25", "user/.jenv/versions/25",
        "user/.gradle/jdks/x/jdk-25+36/Contents/Home", "user/scoop/apps/temurin25-jdk/current"})
    void findsTheUsualDirectories(String directory) throws IOException {
        install("usr/lib/jvm/java-8", "1.8.0_452");
        install("usr/lib/jvm/java-99", "99");
        var home = install(directory, "25.0.1");

        assertThat(find(17)).isEqualTo(home);
    }

    @Test
    void theVariableComesBeforeToolchainsAndThoseBeforeDirectories() throws IOException {
        install("usr/lib/jvm/java-25", "25");
        var ignored = install("commented", "25");
        var toolchain = install("tools/jdk", "25");
        environment.put("TOOLS", root.resolve("tools").toString());
        Files.writeString(Files.createDirectories(root.resolve("user/.m2")).resolve("toolchains.xml"),
                "<!-- <jdkHome>" + ignored + "</jdkHome> --><jdkHome>\n  ${env.TOOLS}/jdk\n</jdkHome>");
        assertThat(find(17)).isEqualTo(toolchain);

        var named = install("named", "25");
        environment.put("JAVA25_HOME", named.toString());
        assertThat(find(17)).isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({"JAVA_HOME, ''", "JAVA_HOME_25_X64, ''", "JAVA_HOME_25_arm64, ''", "JDK25, ''", "GRAALVM_HOME, ''",
        "SDKMAN_DIR, /candidates/java/25", "GRADLE_USER_HOME, /jdks/x/jdk-25", "ASDF_DATA_DIR, /installs/java/25",
        "XDG_DATA_HOME, /mise/installs/java/25"})
    void followsTheVariablesOfTools(String variable, String below) throws IOException {
        environment.put("JAVA_HOME", install("the build's own", "17").toString());
        environment.put(variable, root.resolve("moved").toString());

        assertThat(install("moved" + below, "25")).isEqualTo(find(17));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .m2/toolchains.xml        | <jdkHome>${user.home}/a&amp;b</jdkHome>
            .m2/toolchains.xml        | <jdkHome><![CDATA[${user.home}${file.separator}a&b]]></jdkHome>
            .gradle/gradle.properties | org.gradle.java.installations.paths = /missing, HOME/a&b
            """)
    void readsTheSettingsOfBuildTools(String name, String text) throws IOException {
        var home = install("user/a&b", "25");
        var file = root.resolve("user").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.replace("HOME", root.resolve("user").toString().replace("\\", "\\\\")));

        assertThat(find(17)).isEqualTo(home);
    }

    @Test
    void looksOnTheSearchPathLast() throws IOException {
        var home = install("somewhere", "25");
        environment.put("PATH", "missing" + File.pathSeparator + home.resolve("bin"));
        assertThat(find(17)).isEqualTo(home.toRealPath());

        assertThat(install("usr/lib/jvm/java-25", "25")).isEqualTo(find(17));
    }

    @Test
    void takesTheOldestThatCanLoadTheTests() throws IOException {
        var older = install("usr/lib/jvm/a", "25");
        var newer = install("usr/lib/jvm/b", "26");

        assertThat(find(21)).isEqualTo(older);
        assertThat(find(26)).isEqualTo(newer);
        assertThatThrownBy(() -> find(27)).hasMessageContaining("for tests compiled for Java 27");
    }

    @Test
    void saysHowToInstallOne() {
        assertThatThrownBy(() -> find(17)).hasMessageContainingAll("no such JDK was found. Install one", "JAVA25_HOME");
    }

    @Test
    void aWrongValueIsAnErrorEvenIfAnotherJdkWouldDo() throws IOException {
        install("usr/lib/jvm/java-25", "25");
        environment.put("JAVA25_HOME", install("old", "21.0.2").toString());

        assertThatThrownBy(() -> find(17)).hasMessageContainingAll("JAVA25_HOME is [", "which is JDK 21");
        assertThatThrownBy(() -> JdkFinder.named("detsim.jdk", "nowhere"))
                .hasMessageStartingWith("detsim.jdk is [nowhere], which contains no JDK");
    }
}
