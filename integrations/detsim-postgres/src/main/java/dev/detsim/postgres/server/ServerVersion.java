package dev.detsim.postgres.server;

import dev.detsim.EnvironmentPart;
import dev.detsim.core.build.PerBuild;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Puts the version of the server into the environment fingerprint. */
public final class ServerVersion implements EnvironmentPart {
    private static volatile @Nullable String known;

    static {
        PerBuild.atEnd(() -> known = null);
    }

    /** For the service loader. */
    public ServerVersion() {
    }

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public String version() {
        String version = known;
        if (version == null) {
            version = find();
            known = version;
        }
        return version;
    }

    private static String find() {
        try {
            return Installations.ofThisMachine().find().version();
        } catch (IOException | IllegalArgumentException missing) {
            return "none"; // a test that needs the server reports the reason
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "unknown";
        }
    }
}
