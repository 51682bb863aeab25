package dev.detsim.tests.hooks;

import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The content of the agent's jar, by entry name. */
record AgentFiles(Map<String, byte[]> entries) {
    /** Reads the jar of this JVM's agent. */
    static AgentFiles read() throws IOException {
        Path jar = Path.of(AnotherJvm.agent().filter(option -> option.endsWith("detsim-agent.jar")).findFirst()
                .orElseThrow().substring("-javaagent:".length()));
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return new AgentFiles(entries);
    }

    /** Returns the rules for this operating system and JDK. */
    RewriteTable table() {
        return RewriteTable.product(directory("dev/detsim/agent/rewrites/", ".txt"));
    }

    <R extends Row> List<R> rules(Class<R> kind) {
        return table().rows().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the files below a directory, by their names relative to it. */
    Map<String, byte[]> directory(String prefix, String suffix) {
        Map<String, byte[]> files = new TreeMap<>();
        entries.forEach((name, content) -> {
            if (name.startsWith(prefix) && name.endsWith(suffix)) {
                files.put(name.substring(prefix.length()), content);
            }
        });
        return files;
    }
}
