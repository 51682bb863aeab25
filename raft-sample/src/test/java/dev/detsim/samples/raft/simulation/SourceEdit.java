package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * One replacement in a source file of the sample, which plants a bug.
 *
 * @param type the path of the class below the sample's package
 */
record SourceEdit(String type, String correct, String wrong) {
    /** Returns the source code with the edit. */
    String source() throws IOException {
        String source = Files.readString(Path.of("src/main/java/dev/detsim/samples/raft", type + ".java"));
        assertThat(source).containsOnlyOnce(correct);
        return source.replace(correct, wrong);
    }

    /** Compiles the edited classes into a directory, which must come first on a class path. */
    static void compile(List<SourceEdit> edits, Path directory) throws IOException {
        var arguments = new ArrayList<>(
                List.of("-proc:none", "-g", "-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        for (var edit : edits) {
            arguments
                    .add(Files.writeString(directory.resolve(Path.of(edit.type + ".java").getFileName()), edit.source())
                            .toString());
        }
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err,
                arguments.toArray(String[]::new))).isZero();
    }
}
