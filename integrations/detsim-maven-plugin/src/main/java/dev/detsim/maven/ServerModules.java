package dev.detsim.maven;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.ResourceBundle;
import org.apache.maven.artifact.Artifact;

/** The modules that start nodes in place of a project's containers. */
final class ServerModules {
    private static final ResourceBundle VERSIONS = ResourceBundle.getBundle("dev.detsim.maven.versions");

    private ServerModules() {
    }

    /** Returns the coordinates of what these artifacts lack, on a machine with this {@code os.name} and {@code os.arch}. */
    static List<String> missing(Collection<Artifact> project, String system, String architecture) {
        List<String> modules = project.stream().map(each -> each.getGroupId() + ":" + each.getArtifactId()).toList();
        var missing = new ArrayList<String>();
        String version = VERSIONS.getString("detsim");
        if (uses(modules, "kafka") && !modules.contains("dev.detsim:detsim-kafka")) {
            missing.add("dev.detsim:detsim-kafka:" + version);
        }
        if (uses(modules, "postgresql") && !modules.contains("dev.detsim:detsim-postgres") && system.equals("Linux")) {
            missing.add("dev.detsim:detsim-postgres:" + version);
            if (modules.stream().noneMatch(module -> module.startsWith("io.zonky.test.postgres:"))) {
                missing.add("io.zonky.test.postgres:embedded-postgres-binaries-linux-%s:%s"
                        .formatted(architecture.replace("aarch64", "arm64v8"), VERSIONS.getString("zonky")));
            }
        }
        // A GenericContainer can have a Redis image, so no module of Testcontainers shows the need.
        if (uses(modules, "testcontainers") && !modules.contains("dev.detsim:detsim-servers")
                && system.equals("Linux") && architecture.equals("amd64")) {
            missing.add("dev.detsim:detsim-servers:" + version);
        }
        return missing;
    }

    private static boolean uses(List<String> modules, String server) {
        return modules.contains("org.testcontainers:" + server)
                || modules.contains("org.testcontainers:testcontainers-" + server);
    }

    /** Returns what to do if Maven cannot resolve one of those coordinates. */
    static String remedy(String coordinates) {
        return coordinates.contains(":detsim-kafka:") ? "Install detsim with mvn -Pinstall,kafka"
                : coordinates.startsWith("dev.detsim:") ? "Install a C compiler, and then detsim with mvn -Pinstall"
                        : "Install PostgreSQL 15 to 18 on this machine";
    }
}
