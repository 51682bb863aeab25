package dev.detsim.tests.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a JVM or its process keeps beside the project's classes does not reach a later build. */
@Tag("slow")
class DaemonStateTest {
    private static final String NOTE = "lib.Library$Long.count";
    private static final String PLAN = """
            format 9
            test shop.ShopTest.readsResources
            seed 7
            """;

    private ShopProject project;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        project = new ShopProject(directory);
    }

    @AfterEach
    void endDaemons() {
        project.close();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatTheJdkRemembersStartsANewDaemonButTestDataDoesNot() throws Exception {
        project.options.put("security", "-Djava.security.properties=security.properties");
        project.options.put("kerberos", "-Djava.security.krb5.conf=krb5.conf");
        project.options.put("home", "-Duser.home=" + project.root);
        project.environment.putIfAbsent("XDG_CACHE_HOME",
                System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"));
        project.write("security.properties", "include ciphers.properties");
        project.write("ciphers.properties", "shop.cipher=old");
        project.write("krb5.conf", "[libdefaults]\ndefault_realm = OLD\n");
        project.write("stock.xml", "<tea/>");
        assertThat(project.build("readsFiles").output()).contains("observed [old, OLD, null, tea]");

        project.write("stock.xml", "<rice/>");
        project.write("ciphers.properties", "shop.cipher=old");
        assertThat(project.build("readsFiles").output()).contains("running in the daemon", "[old, OLD, null, rice]");

        project.write("ciphers.properties", "shop.cipher=new");
        assertThat(project.build("readsFiles").output()).contains("ciphers.properties] has changed", "[new, OLD,");

        project.write("krb5.conf", "[libdefaults]\ndefault_realm = NEW\n");
        assertThat(project.build("readsFiles").output()).contains("krb5.conf] has changed", "[new, NEW,");

        project.write(".mime.types", "text/shop shop");
        assertThat(project.build("readsFiles").output()).contains(".mime.types] has changed", "NEW, text/shop,");
    }

    @Test
    void aResourceThatALibraryRemembersStartsANewDaemonButOthersAndPlansDoNot() throws Exception {
        project.write("target/classes/banner.txt", "open");
        project.write("target/classes/texts.properties", "sale=none");
        assertThat(project.build("readsResources").output()).contains("observed [open, none,");

        project.write("target/classes/texts.properties", "sale=tea");
        project.write("src/test/resources/detsim-corpus/sale.txt", PLAN);
        project.write("target/classes/detsim-corpus/sale.txt", PLAN);
        assertThat(project.build("readsResources").output()).contains("running in the daemon", "[open, tea,",
                "ran 1 plan from the corpus");

        project.write("target/classes/banner.txt", "closed");
        assertThat(project.build("readsResources").output()).contains("banner.txt] has changed", "[closed, tea,");
    }

    @Test
    void theClassesOfANewPackageAreLoadedAnewForEachBuild() throws Exception {
        assertThat(project.build("usesANewPackage").output()).contains("ClassNotFoundException");
        for (String name : List.of("first", "second")) {
            project.add("Till.java",
                    "package shop.till; public class Till { public String toString() { return \"" + name + "\"; } }");
            assertThat(project.build("usesANewPackage").output()).contains("running in the daemon", "observed " + name);
        }
    }

    @Test
    void aTestThatSetsAPropertyWhichALibraryHasReadStartsANewDaemon() throws Exception {
        assertThat(project.build("readsAPropertyOnce").output()).contains("observed mode unset");

        project.edit("ShopTest.java", "shop.other", "leak.mode");
        assertThat(project.build("readsAPropertyOnce").output()).contains("reads only once", "observed mode any");

        project.edit("Shop.java", "hello", "bye");
        assertThat(project.build("readsAPropertyOnce").output()).contains("running in the daemon", "mode any");
    }

    @Test
    void sharedLibrariesAndTheirNotesStartAnewInTheSameDaemon() throws Exception {
        project.edit("Library.java", "// STATEMENTS", "n++;".repeat(6000));
        var first = project.build("changesSharedLibraries", "callsALongMethod");
        assertThat(first.output()).contains("observed [order, 0, 0, 0, true, 0, loaded!]", NOTE);

        var other = project.build("changesSharedLibraries");
        assertThat(other.output()).contains("running in the daemon", "[order, 0, 0, 0, true, 0, loaded!]")
                .doesNotContain(NOTE);

        var again = project.build("changesSharedLibraries", "callsALongMethod");
        assertThat(again.output()).contains("running in the daemon", NOTE);
        assertThat(again.results()).isEqualTo(first.results())
                .isEqualTo(project.buildInCi("changesSharedLibraries", "callsALongMethod").results());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonTakesTheUmaskOfEachBuildButNotOtherLimits() throws Exception {
        project.setup = "umask 022";
        project.build("-Ddetsim.report=open.json", "greets");
        project.setup = "umask 077";
        assertThat(project.build("-Ddetsim.report=private.json", "greets").isWarm()).isTrue();

        assertThat(Files.getPosixFilePermissions(project.root.resolve("open.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(Files.getPosixFilePermissions(project.root.resolve("private.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        project.setup = "ulimit -n 999";
        assertThat(project.build("greets").output()).contains("started the daemon");
    }
}
