package dev.detsim.core.management;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryType;
import java.util.Arrays;
import java.util.stream.Stream;
import javax.management.MBeanNotificationInfo;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** A garbage collector that has collected nothing, with the name that G1 has for it: real collections come at real moments. */
record Collector(String name) implements GarbageCollectorMXBean, NotificationEmitter {
    static MemoryManagerMXBean[] all() {
        return Stream.of(names()).map(Collector::new).toArray(MemoryManagerMXBean[]::new);
    }

    static String[] names() {
        return new String[] {"G1 Young Generation", "G1 Old Generation"};
    }

    @Override
    public ObjectName getObjectName() {
        return MemoryPool.objectName(ManagementFactory.GARBAGE_COLLECTOR_MXBEAN_DOMAIN_TYPE, name);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isValid() {
        return true;
    }

    @Override
    public String[] getMemoryPoolNames() {
        return Arrays.stream(MemoryPool.all()).filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(pool -> pool.getName()).toArray(String[]::new);
    }

    @Override
    public long getCollectionCount() {
        return DetsimCollector.current() instanceof DetsimCollector real ? real.collections() : 0;
    }

    @Override
    public long getCollectionTime() {
        return 0;
    }

    /** Null stands for "has not collected yet". */
    @Override
    public @Nullable GcInfo getLastGcInfo() {
        return null;
    }

    // notifications: none ever comes, so nobody need be remembered

    @Override
    public void addNotificationListener(NotificationListener listener, @Nullable NotificationFilter filter,
            @Nullable Object handback) {
        // as above
    }

    @Override
    public void removeNotificationListener(NotificationListener listener) {
        // as above
    }

    @Override
    public void removeNotificationListener(NotificationListener listener, @Nullable NotificationFilter filter,
            @Nullable Object handback) {
        // as above
    }

    @Override
    public MBeanNotificationInfo[] getNotificationInfo() {
        return new MBeanNotificationInfo[] {new MBeanNotificationInfo(
                new String[] {GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION},
                Notification.class.getName(), "GC Notification")};
    }
}
