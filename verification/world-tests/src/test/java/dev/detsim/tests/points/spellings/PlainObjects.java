package dev.detsim.tests.points.spellings;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/** Spellings with JDK objects that are not thread-safe. They have scheduling points only in the project's own classes. */
@SuppressWarnings({"serial", "JavaUtilDate"})
final class PlainObjects {

    static final class Cache extends LinkedHashMap<String, String> {}
    static final class Box { int value; }
    enum Seat {
        AISLE, WINDOW
    }

    interface Names { boolean isEmpty(); void clear(); }
    static final class NameList extends ArrayList<String> implements Names {}

    private PlainObjects() {
    }

    static Map<String, Claim.Factory> all() {
        Map<String, Claim.Factory> all = new LinkedHashMap<>();
        objects(all);
        arguments(all);
        return all;
    }

    private static void objects(Map<String, Claim.Factory> all) {
        all.put("extends LinkedHashMap", () -> {
            var a = new Cache();
            return new Claim(() -> a.isEmpty(), () -> a.put("k", "v"));
        });
        all.put("own interface, inherited from ArrayList", () -> {
            var list = new NameList();
            list.add("free");
            Names a = list;
            return new Claim(() -> !a.isEmpty(), () -> a.clear());
        });
        all.put("ByteBuffer", () -> {
            var a = ByteBuffer.allocate(8);
            return new Claim(() -> a.get(0) == 0, () -> a.put(0, (byte) 1));
        });
        all.put("MemorySegment", () -> {
            var a = MemorySegment.ofArray(new int[1]);
            return new Claim(() -> a.get(ValueLayout.JAVA_INT, 0) == 0, () -> a.set(ValueLayout.JAVA_INT, 0, 1));
        });
        all.put("Date", () -> {
            var a = new Date(0);
            return new Claim(() -> a.getTime() == 0, () -> a.setTime(1));
        });
        all.put("Calendar", () -> {
            Calendar a = new GregorianCalendar();
            return new Claim(a::isLenient, () -> a.setLenient(false));
        });
        all.put("StringJoiner", () -> {
            var a = new StringJoiner(",");
            return new Claim(() -> a.length() == 0, () -> a.add("x"));
        });
        all.put("EnumSet", () -> {
            var a = EnumSet.noneOf(TimeUnit.class);
            var unit = TimeUnit.DAYS;
            return new Claim(a::isEmpty, () -> a.add(unit));
        });
        all.put("constants of an own enum", () -> {
            var a = new ArrayList<Seat>();
            return new Claim(a::isEmpty, () -> a.addAll(EnumSet.allOf(Seat.class)));
        });
        all.put("CRC32", () -> {
            var a = new CRC32();
            return new Claim(() -> a.getValue() == 0, () -> a.update(1));
        });
    }

    private static void arguments(Map<String, Claim.Factory> all) {
        all.put("Arrays.fill", () -> {
            int[] a = new int[1];
            return new Claim(() -> a[0] == 0, () -> Arrays.fill(a, 1));
        });
        all.put("System.arraycopy", () -> {
            int[] a = new int[1];
            int[] taken = {1};
            return new Claim(() -> a[0] == 0, () -> System.arraycopy(taken, 0, a, 0, 1));
        });
        all.put("Array.setInt", () -> {
            int[] a = new int[1];
            return new Claim(() -> a[0] == 0, () -> Array.setInt(a, 0, 1));
        });
        all.put("Unsafe, plain write", () -> {
            var a = new Box();
            var unsafe = UnsafeField.of(a, "value");
            return new Claim(() -> a.value == 0, () -> unsafe.put(1));
        });
    }
}
