package dev.detsim.agent.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.detsim.agent.audit.Images.Image;
import dev.detsim.agent.jdk.JdkNeeds;
import dev.detsim.agent.table.Platform;
import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of each system against JDKs for it, which {@code build/images} fetches. */
class ImagesTest {
    private static final List<Image> IMAGES = Images.all();
    private static final Map<Image, Methods> METHODS = new HashMap<>();
    private static final Known NATIVES = Known.read("open-natives.txt");
    private static final Known OVERRIDES = Known.read("overrides.txt");

    @BeforeAll
    static void readImages() throws IOException {
        assumeFalse(IMAGES.isEmpty(), "there are no JDKs of other systems to read: build/images fetches them");
        for (Image image : IMAGES) {
            METHODS.put(image, Methods.of(image.jdk()));
        }
    }

    static List<Image> images() {
        return IMAGES;
    }

    private static RewriteTable table(Image image) {
        return RewriteTable.product(ProductFiles.rewrites(), image.platform(), image.jdk().feature());
    }

    @ParameterizedTest
    @MethodSource("images")
    void aJdkHasAllThatItsTableNames(Image image) throws IOException {
        RewriteTable table = table(image);
        assertThat(new JdkNeeds(table, ProductFiles.hooks()).missingIfWhole(image.jdk())).isEmpty();
        Rewriting rewriting = Rewriting.of(image.jdk(), table);
        assertThat(rewriting.failures()).isEmpty();
        assertThat(rewriting.withoutEffect(table))
                .filteredOn(row -> image.jdk().hasPackageOf(row.target().owner())).extracting(Row::describe).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("images")
    void noOtherMethodLeadsOutOfAWorld(Image image) {
        assertThat(unseen(image, table(image))).isEmpty();
    }

    private static Set<String> unseen(Image image, RewriteTable table) {
        Methods methods = Objects.requireNonNull(METHODS.get(image));
        Set<String> unseen = new TreeSet<>(methods.openNatives(table));
        unseen.removeIf(NATIVES::has);
        methods.unseenOverrides(table).stream().filter(method -> !OVERRIDES.has(method)).forEach(unseen::add);
        return unseen;
    }

    /** Lists of what is harmless would otherwise hide what comes later under an old name. */
    @Test
    void whatIsKnownExists() {
        Set<String> natives = new TreeSet<>();
        Set<String> overrides = new TreeSet<>();
        METHODS.forEach((image, methods) -> {
            natives.addAll(methods.openNatives(table(image)));
            overrides.addAll(methods.unseenOverrides(table(image)));
        });
        assertThat(NATIVES.unused(natives)).isEmpty();
        assertThat(OVERRIDES.unused(overrides)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MACOS, macos.txt, BsdFileSystem.clone, sun/nio/fs/BsdNativeDispatcher.clonefile0(JJI)I",
        "MACOS, macos.txt, FileDispatcherImpl.force, sun/nio/ch/FileDispatcherImpl.force(Ljava/io/FileDescriptor;Z)I",
        "LINUX, linux.txt, EPoll.create, sun/nio/ch/EPoll.create()I",
        "LINUX, path.txt, UnixNativeDispatcher.rename(, sun/nio/fs/UnixNativeDispatcher.rename0(JJ)V",
        "WINDOWS, windows.txt, DeleteFile, sun/nio/fs/WindowsNativeDispatcher.DeleteFile0(J)V"})
    void aRowThatIsTakenOutIsMissed(Platform platform, String file, String row, String method) {
        Map<String, byte[]> rewrites = new TreeMap<>(ProductFiles.rewrites());
        rewrites.computeIfPresent(file, (name, rows) -> without(row, rows));
        assertThat(IMAGES).filteredOn(image -> image.platform() == platform)
                .as("images for %s, which build/images fetches", platform).isNotEmpty()
                .allSatisfy(image -> assertThat(
                        unseen(image, RewriteTable.product(rewrites, platform, image.jdk().feature())))
                        .containsExactly(method));
    }

    private static byte[] without(String row, byte[] rows) {
        String text = new String(rows, StandardCharsets.UTF_8);
        String rest = String.join("\n", text.lines().filter(line -> !line.contains(row)).toList());
        assertThat(rest).isNotEqualTo(text.strip());
        return rest.getBytes(StandardCharsets.UTF_8);
    }
}
