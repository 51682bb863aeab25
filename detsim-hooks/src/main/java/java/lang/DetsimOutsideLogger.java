package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.ResourceBundle;

/**
 * A logger of the JDK itself. All worlds share it, and its level depends on the JVM. A library such as JBoss LogManager can implement it,
 * with scheduling points and static fields, so each call runs outside the calling process.
 */
final class DetsimOutsideLogger implements System.Logger {
    private final System.Logger logger;

    DetsimOutsideLogger(System.Logger logger) {
        this.logger = logger;
    }

    @Override
    public String getName() {
        return logger.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        DetsimMode.enterOutside();
        try {
            return logger.isLoggable(level);
        } finally {
            DetsimMode.exitOutside();
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, @Nullable String message,
            @Nullable Throwable thrown) {
        DetsimMode.enterOutside();
        try {
            logger.log(level, bundle, message, thrown);
        } finally {
            DetsimMode.exitOutside();
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, @Nullable String format, Object... arguments) {
        DetsimMode.enterOutside();
        try {
            logger.log(level, bundle, format, arguments);
        } finally {
            DetsimMode.exitOutside();
        }
    }
}
