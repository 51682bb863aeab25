package dev.detsim.runner.jvm.daemon;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassPathStateTest {
    private Path root;
    private ClassPathState state;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        root = directory;
        for (String file : List.of("shop/Shop.class", "split/Patch.class", "fixed/Engine.class", "shop.properties",
                "META-INF/services/Any")) {
            write("app/out/" + file, "old");
        }
        write("module/target/classes/Any", "");
        state = new ClassPathState(List.of(root.resolve("app/out"), root.resolve("app/missing"),
                jar("lib/1/lib.jar", "META-INF/versions/11/split/Base.class"),
                jar("module/target/module.jar", "module/Part.class")), List.of(), name -> !name.equals("fixed"));
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(requireNonNull(root.resolve(file).getParent()));
        return Files.writeString(root.resolve(file), text);
    }

    private Path jar(String file, String entry) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(write(file, "")))) {
            zip.putNextEntry(new ZipEntry(entry));
        }
        return root.resolve(file);
    }

    @Test
    void theProjectHasThePackagesThatNoLibraryHas() {
        assertThat(state.packages()).containsExactly("module", "shop");
    }

    @ParameterizedTest
    @CsvSource({"app/out/shop/Shop.class, changed", "app/out/shop/Added.class, new", "app/out/shop.properties, new",
        "app/out/detsim-corpus/plan.txt, new", "app/out/META-INF/services/Any, old"})
    void theProjectsClassesAndResourcesMayChange(String file, String text) throws IOException {
        write(file, text);

        assertThat(state.change()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"app/out/META-INF/services/Any, new, Any", "app/out/META-INF/services/Added, new, Added",
        "app/out/split/Patch.class, changed, Patch", "app/out/fixed/Engine.class, changed, Engine",
        "app/missing/Any.class, new, missing", "lib/1/lib.jar, new, lib.jar",
        "module/target/module.jar, no jar, module.jar"})
    void allElseMustStay(String file, String text, String named) throws IOException {
        write(file, text);

        assertThat(state.change()).get().asString().contains(named);
    }

    @ParameterizedTest
    @CsvSource({"module/Added.class, false", "fresh/Any.class, false", "module.properties, false",
        "fixed/Any.class, true",
        "split/Any.class, true", "META-INF/services/Any, true", "META-INF/MANIFEST.MF, true"})
    void anOwnJarCountsAsADirectory(String entry, boolean isChange) throws IOException {
        jar("module/target/module.jar", entry);

        assertThat(state.change().filter(text -> text.contains("module.jar!/" + entry))).isEqualTo(state.change());
        assertThat(state.change().isPresent()).isEqualTo(isChange);
    }

    @Test
    void anOwnJarWithANameThatIsNoPathMustStay() throws IOException {
        state = new ClassPathState(List.of(jar("module/target/module.jar", "module/\0.class")), List.of(), _ -> true);
        jar("module/target/module.jar", "module/\0Other.class");

        assertThat(state.change()).get().asString().contains("module.jar");
    }

    @Test
    void aNewPackageJoinsTheProject() throws IOException {
        write("app/out/fresh/Any.class", "new");

        assertThat(state.change()).isEmpty();
        assertThat(state.packages()).contains("fresh");
    }

    @Test
    void aDeletedServiceIsAChange() throws IOException {
        Files.delete(root.resolve("app/out/META-INF/services/Any"));

        assertThat(state.change()).isPresent();
    }
}
