package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryChangesTest {
    private static LibraryChanges changes(String... project) {
        return new LibraryChanges(Stream.of(project).map(name -> name.split(":", -1))
                .map(parts -> new Library(parts[0], parts[1], parts[2])).toList());
    }

    private static List<String> names(List<Library> libraries) {
        return libraries.stream().map(library -> library.artifact() + ":" + library.version()).toList();
    }

    @ParameterizedTest
    @CsvSource({"5.10.0, 1.10.0", "5.14.5, 1.14.5", "5.13.0-M3, 1.13.0-M3", "6.0.1, 6.0.1"})
    void aSupportedJUnitStaysAndGetsItsOwnLauncherAndEngines(String jupiter, String platform) {
        var changes = changes("org.junit.jupiter:junit-jupiter-api:" + jupiter,
                "org.junit.platform:junit-platform-commons:" + platform, "junit:junit:4.12");

        assertThat(changes.replaced()).isEmpty();
        assertThat(names(changes.added())).contains("junit-platform-launcher:" + platform,
                "junit-jupiter-engine:" + jupiter, "junit-vintage-engine:" + jupiter);
    }

    @Test
    void anotherEngineWithAnOldPlatformGetsTheNearestOneAndIsComparedOnItsOwn() {
        var changes = changes("org.spockframework:spock-core:2.3-groovy-4.0",
                "org.junit.platform:junit-platform-engine:1.9.0", "org.junit.platform:junit-platform-commons:1.9.0",
                "org.opentest4j:opentest4j:1.2.0");

        assertThat(changes.descriptions()).containsExactly("JUnit 5.9.0 to 5.10.5", "opentest4j 1.2.0 to 1.3.0");
        assertThat(names(changes.added())).contains("junit-platform-launcher:1.10.5");
        assertThat(names(changes.addedForOwnJUnit())).containsExactly("junit-platform-launcher:1.9.0");
    }

    @Test
    void mixedReleasesOfJUnitBecomeTheNewestOfThem() {
        assertThat(changes("org.junit.platform:junit-platform-engine:1.8.2", "org.junit.jupiter:junit-jupiter:5.11.4")
                .descriptions()).containsExactly("JUnit 5.8.2 to 5.11.4");
        assertThat(changes("org.junit.platform:junit-platform-runner:1.14.5", "org.junit.jupiter:junit-jupiter:6.0.0")
                .replaced()).isEmpty();
    }

    @Test
    void junit3GetsWhatTheVintageEngineNeeds() {
        assertThat(names(changes("junit:junit:3.8.1").added())).contains("junit-vintage-engine:5.10.5",
                "hamcrest-core:1.3");
    }

    @ParameterizedTest
    @CsvSource({"net.bytebuddy:byte-buddy:1.15.11, Byte Buddy 1.15.11 to 1.17.8",
        "org.ow2.asm:asm-tree:9.7.1, ASM 9.7.1 to 9.8", "org.codehaus.groovy:groovy-json:3.0.9, Groovy 3.0.9 to 3.0.25",
        "org.apache.groovy:groovy:4.0.4, Groovy 4.0.4 to 4.0.27", "org.testng:testng:6.9.10, TestNG 6.9.10 to 6.14.3",
        "junit:junit:4.11, JUnit 4.11 to 4.13.2"})
    void aLibraryThatIsTooOldIsReplaced(String library, String description) {
        assertThat(changes(library).descriptions()).containsExactly(description);
    }

    @ParameterizedTest
    @ValueSource(strings = {"net.bytebuddy:byte-buddy:1.17.5", "org.ow2.asm:asm:9.10", "org.ow2.asm:asm-all:5.2",
        "org.codehaus.groovy:groovy:2.5.23", "org.apache.groovy:groovy-bom:4.0.4", "org.apache.groovy:groovy:5.0.0",
        "org.jacoco:org.jacoco.agent:0.8.8", "org.testng:testng:main-SNAPSHOT", "org.mockito:mockito-core:2.28.2"})
    void anyOtherLibraryStays(String library) {
        assertThat(changes(library).replaced()).isEmpty();
    }
}
