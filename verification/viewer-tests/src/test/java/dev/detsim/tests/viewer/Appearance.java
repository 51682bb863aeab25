package dev.detsim.tests.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Checks the layout and the colors of a page, and leaves its screenshots in {@code target/screenshots}. */
final class Appearance {
    /** The contrast that WCAG 2 requires of small text. */
    private static final double LEAST_CONTRAST = 4.5;
    private static final double[] WEIGHTS = {0.2126, 0.7152, 0.0722};

    private Appearance() {
    }

    static void check(Viewer viewer, String name) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "screenshots"));
        var list = viewer.box("#run");
        for (String scheme : List.of("light", "dark")) {
            byte[] screenshot = viewer.colorScheme(scheme).screenshot();
            Files.write(directory.resolve(name.toLowerCase(Locale.ROOT) + "-" + scheme + ".png"), screenshot);
            int[] pixels = ImageIO.read(new ByteArrayInputStream(screenshot)).getRGB(list.x, list.y, list.width,
                    list.height, null, 0, list.width);
            assertThat(IntStream.of(pixels).distinct().count()).as("colors in the list").isGreaterThan(20);
            assertThat(IntStream.of(pixels).map(pixel -> pixel & 0xff).average().orElseThrow() > 128)
                    .as("the list is light").isEqualTo(scheme.equals("light"));
            assertThat(contrastOfPlaceholder(viewer)).isGreaterThan(LEAST_CONTRAST);
        }
        assertThat(list.width * (list.height + viewer.box("#heads").height)).as("pixels of the list and its heading")
                .isGreaterThan(Viewer.WIDTH * Viewer.HEIGHT / 2);
        assertThat(viewer.read(
                "const { scrollWidth, scrollHeight } = document.documentElement; return [scrollWidth, scrollHeight]"))
                .as("the size of the page").isEqualTo(List.of((long) Viewer.WIDTH, (long) Viewer.HEIGHT));
    }

    private static double contrastOfPlaceholder(Viewer viewer) {
        double text = luminance(
                viewer.read("return getComputedStyle(document.getElementById('search'), '::placeholder').color"));
        double background = luminance(viewer.one("#search").getCssValue("background-color"));
        return (Math.max(text, background) + 0.05) / (Math.min(text, background) + 0.05);
    }

    private static double luminance(Object color) {
        double[] parts = Pattern.compile("\\d+").matcher(color.toString()).results()
                .mapToDouble(part -> Integer.parseInt(part.group()) / 255.0).toArray();
        return IntStream.range(0, WEIGHTS.length).mapToDouble(
                i -> WEIGHTS[i] * (parts[i] <= 0.04045 ? parts[i] / 12.92 : Math.pow((parts[i] + 0.055) / 1.055, 2.4)))
                .sum();
    }
}
