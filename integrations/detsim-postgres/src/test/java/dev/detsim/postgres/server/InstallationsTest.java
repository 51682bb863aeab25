package dev.detsim.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationsTest {
    @TempDir
    private Path root;

    private Path server(String version) throws IOException {
        Path bin = Files.createDirectories(root.resolve(version + "/bin"));
        script(bin.resolve("postgres"), "postgres (PostgreSQL) " + version + " (a build)");
        script(bin.resolve("initdb"), "");
        return bin;
    }

    private static void script(Path file, String output) throws IOException {
        Files.writeString(file, "#!/bin/sh\necho '" + output + "'\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void theOptionComesFirstThenPgConfigThenTheUsualDirectoriesThenTheClassPath() throws Exception {
        script(root.resolve("pg_config"), server("16.1").toString());
        var usual = List.of(root.resolve("absent"), server("19beta1"), server("17.2"));
        var archive = Archive.onClassPath();

        assertThat(new Installations(server("15.3").resolve("..").toString(), List.of(root), usual, archive).find()
                .version()).isEqualTo("15.3");
        assertThat(new Installations("", List.of(root), usual, archive).find().version()).isEqualTo("16.1");
        assertThat(new Installations("", List.of(), usual, archive).find().version()).isEqualTo("17.2");
        assertThat(new Installations("", List.of(), usual.subList(0, 2), archive).find().version())
                .matches("zonky-17\\.\\d+\\.\\d+");
        assertThat(new Installations("classpath", List.of(root), usual, archive).find().version()).startsWith("zonky");
    }

    @Test
    void withoutAServerTheErrorListsWhatWasRejected() throws IOException {
        var installations = new Installations("", List.of(), List.of(server("14.9")), Optional.empty());

        assertThatThrownBy(installations::find).hasMessageContainingAll("no server of PostgreSQL 15 to 18 was found",
                "set detsim.postgres",
                "io.zonky.test.postgres", "14.9/bin] has version 14.9");
    }

    @Test
    void aWrongOptionDoesNotFallBackToAnotherServer() throws IOException {
        var usual = List.of(server("17.2"));

        assertThatThrownBy(new Installations(server("14.9").toString(), List.of(), usual, Optional.empty())::find)
                .hasMessageContainingAll("which has version 14.9", "expected the directory of PostgreSQL 15 to 18");
        assertThatThrownBy(new Installations(root.toString(), List.of(), usual, Optional.empty())::find)
                .hasMessageContaining("[" + root + "], which lacks the programs postgres and initdb");
        assertThatThrownBy(new Installations("classpath", List.of(), usual, Optional.empty())::find)
                .hasMessageContaining("the class path has no PostgreSQL binaries");
    }

    @Test
    void noticesAnUpgradeANewerServerAndARemoval() throws Exception {
        Path bin = server("16.1");
        var installations = new Installations("", List.of(), List.of(root.resolve("17.2/bin"), bin), Optional.empty());
        var first = installations.find();
        assertThat(installations.finds(first)).isTrue();

        script(bin.resolve("postgres"), "postgres (PostgreSQL) 16.2");
        assertThat(installations.finds(first)).isFalse();

        var upgraded = installations.find();
        Path newer = server("17.2");
        assertThat(installations.finds(upgraded)).isFalse();

        Files.delete(newer.resolve("postgres"));
        Files.delete(bin.resolve("postgres"));
        assertThat(installations.finds(upgraded)).isFalse();
    }

    @Test
    void otherSystemsAreRefused() {
        assertThatThrownBy(() -> Workspace.requirePlatform("Mac OS X")).hasMessageContainingAll("[Mac OS X]",
                "Linux container");
    }
}
