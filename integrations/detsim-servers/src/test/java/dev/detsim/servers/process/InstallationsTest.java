package dev.detsim.servers.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.build.PerBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationsTest {
    @TempDir
    private Path root;

    private Path program(String path, String version) throws IOException {
        Path file = root.resolve(path);
        Workspace.write(file, ("#!/bin/sh\necho '" + version + "'\n").getBytes(UTF_8));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void oneProductDoesNotStandInForAnother() throws Exception {
        program("usual/mysqld", "mysqld  Ver 10.11.19-MariaDB-0 for Linux");
        program("usual/redis-server", "Valkey server v=9.1.0");
        program("chosen/bin/mysqld", "mysqld  Ver 8.4.2 for Linux");
        var usual = new Installations(List.of(), List.of(root.resolve("usual")));

        assertThatThrownBy(() -> Product.MYSQL.find(usual)).hasMessageContainingAll("MySQL was not found",
                "detsim.servers", "MariaDB");
        assertThatThrownBy(() -> Product.REDIS.find(usual)).hasMessageContaining("Redis was not found");
        assertThat(Product.MYSQL.find(new Installations(List.of(root.resolve("chosen")), usual.usual())))
                .hasToString("MySQL 8.4");
    }

    @Test
    void aWrongOptionDoesNotFallBackToAnotherServer() throws IOException {
        program("redis-server", "Redis server v=7.0.15");
        Path broken = program("broken/redis-server", "error while loading shared libraries");
        assertThatThrownBy(() -> Product.REDIS.find(new Installations(List.of(root.resolve("typo")), List.of(root))))
                .hasMessageContaining("typo], which does not exist");
        assertThatThrownBy(() -> Product.REDIS.find(new Installations(List.of(broken), List.of(root))))
                .hasMessageContaining("shared libraries");
    }

    @Test
    void theFingerprintChangesWithTheBuild() throws IOException {
        program("redis-server", "Redis server v=7.0.15 build=1");
        var installations = new Installations(List.of(program("etcd", "1")), List.of(root));
        Set<String> before = ServerBuilds.of(installations);
        program("redis-server", "Redis server v=7.0.15 build=2");
        program("etcd", "2");
        assertThat(ServerBuilds.of(installations)).hasSize(2).doesNotContainAnyElementsOf(before);
    }

    @Test
    void theNextBuildOfADaemonFindsAnUpgradedServer() throws Exception {
        var installations = new Installations(List.of(program("redis-server", "Redis server v=7.0.15")), List.of());
        assertThat(Product.REDIS.find(installations)).hasToString("Redis 7.0");

        program("redis-server", "Redis server v=8.2.1");
        PerBuild.end();

        assertThat(Product.REDIS.find(installations)).hasToString("Redis 8.2");
    }

    @Test
    void otherSystemsAreRefused() {
        assertThatThrownBy(() -> Workspace.requirePlatform("Linux aarch64")).hasMessageContainingAll("[Linux aarch64]",
                "x86-64");
    }
}
