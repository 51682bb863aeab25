package dev.detsim.tests.points.spellings;

import java.beans.PropertyChangeSupport;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.lang.ref.WeakReference;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.locks.StampedLock;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Spellings with other thread-safe JDK objects, and with the static state of the JDK. */
final class JdkState {

    private JdkState() {
    }

    static Map<String, Claim.Factory> all() {
        Map<String, Claim.Factory> all = new LinkedHashMap<>();
        statics(all);
        objects(all);
        streams(all);
        return all;
    }

    private static void statics(Map<String, Claim.Factory> all) {
        all.put("system property", () -> new Claim(() -> System.getProperty("claim") == null,
                () -> System.setProperty("claim", "taken"), () -> System.setProperty("claim", "taken") == null));
        all.put("Boolean.getBoolean",
                () -> new Claim(() -> !Boolean.getBoolean("claim"), () -> System.setProperty("claim", "true")));
        all.put("default locale", () -> {
            Locale taken = Locale.of("tlh");
            return new Claim(() -> Locale.getDefault() != taken, () -> Locale.setDefault(taken));
        });
        all.put("default time zone", () -> {
            TimeZone taken = TimeZone.getTimeZone("Asia/Kathmandu");
            return new Claim(() -> !TimeZone.getDefault().getID().equals("Asia/Kathmandu"),
                    () -> TimeZone.setDefault(taken));
        });
    }

    private static void objects(Map<String, Claim.Factory> all) {
        all.put("ServerSocket", () -> {
            var a = new ServerSocket(0);
            return new Claim(() -> !a.isClosed(), a::close);
        });
        all.put("DatagramSocket option", () -> {
            var a = new DatagramSocket();
            return new Claim(() -> a.getSoTimeout() == 0, () -> a.setSoTimeout(1));
        });
        all.put("Selector", () -> {
            var a = Selector.open();
            return new Claim(a::isOpen, a::close);
        });
        all.put("thread name", () -> {
            var a = new Thread("free");
            return new Claim(() -> a.getName().equals("free"), () -> a.setName("taken"));
        });
        all.put("Logger level", () -> {
            var a = Logger.getAnonymousLogger();
            return new Claim(() -> a.getLevel() == null, () -> a.setLevel(Level.OFF));
        });
        all.put("StampedLock", () -> {
            var a = new StampedLock();
            return new Claim(() -> !a.isReadLocked(), a::readLock);
        });
        all.put("WeakReference", () -> {
            var a = new WeakReference<>("free");
            return new Claim(() -> a.get() != null, a::clear);
        });
        all.put("suppressed exception", () -> {
            var a = new IOException();
            var other = new IOException();
            return new Claim(() -> a.getSuppressed().length == 0, () -> a.addSuppressed(other));
        });
        all.put("PropertyChangeSupport", () -> {
            var a = new PropertyChangeSupport("bean");
            return new Claim(() -> !a.hasListeners("p"), () -> a.addPropertyChangeListener(_ -> {}));
        });
    }

    private static void streams(Map<String, Claim.Factory> all) {
        all.put("ByteArrayOutputStream", () -> {
            var a = new ByteArrayOutputStream();
            return new Claim(() -> a.size() == 0, () -> a.write(1));
        });
        all.put("StringWriter", () -> {
            var a = new StringWriter();
            return new Claim(() -> a.toString().isEmpty(), () -> a.write("x"));
        });
        all.put("length of an open file", () -> {
            var path = Files.createTempFile("claim", "");
            var a = new RandomAccessFile(path.toFile(), "r");
            return new Claim(() -> a.length() == 0, () -> Files.writeString(path, "x"));
        });
        all.put("file that does not exist yet", () -> {
            var a = new File("claim-of-a-node");
            return new Claim(() -> !a.exists(), a::createNewFile, a::createNewFile);
        });
    }
}
