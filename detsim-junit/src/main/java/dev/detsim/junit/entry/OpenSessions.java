package dev.detsim.junit.entry;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Remembers the open launcher sessions, because a discovery listener is not told which launcher calls it. */
public final class OpenSessions implements LauncherSessionListener {
    private static final ThreadLocal<List<Launcher>> OF_THREAD = ThreadLocal.withInitial(ArrayList::new);
    private static volatile WeakReference<Launcher> latest = new WeakReference<>(null);

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        OF_THREAD.get().add(session.getLauncher());
        latest = new WeakReference<>(session.getLauncher());
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        OF_THREAD.get().remove(session.getLauncher());
    }

    /** Returns the launchers of the sessions that this thread has opened, or else the launcher of the latest session. */
    public static List<Launcher> launchers() {
        return OF_THREAD.get().isEmpty() ? Stream.ofNullable(latest.get()).toList() : List.copyOf(OF_THREAD.get());
    }
}
