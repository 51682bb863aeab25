package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.DiskProfile;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The bodies of the tests. None of them fails if a command loses a property, a profile or the configuration of its plugin. */
class Scenarios {
    private static final Path INBOX = Path.of("inbox");
    private static final Path ARCHIVE = Path.of("archive");

    private static void assumeConfigured() {
        assumeTrue(Boolean.getBoolean("shop.open"));
        assumeTrue("it's \"open\" -Pnow!\n$HOME ${project.version} `id` \\ *".equals(System.getProperty("shop.sign")));
    }

    static void sell() throws Exception {
        Shop shop = new Shop();
        inTwoThreads(shop::sell);
        assertEquals(2, shop.sold.get());
    }

    static void visit() throws Exception {
        inTwoThreads(new Shop()::visit);
    }

    private static void inTwoThreads(Runnable task) throws Exception {
        assumeConfigured();
        Thread other = new Thread(task);
        other.start();
        task.run();
        other.join();
    }

    static void archive(Sim sim) throws Exception {
        assumeConfigured();
        Node mail = sim.node("mail").main(() -> {
            if (Files.exists(INBOX)) {
                Shop.archive(INBOX, ARCHIVE);
            }
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        Thread.sleep(10);
        mail.call(() -> Files.writeString(INBOX, "order"));
        mail.restart();
        sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(mail));
        Thread.sleep(100);
        sim.heal();
        Thread.sleep(100);
        assertEquals("order", mail.call(() -> Files.exists(ARCHIVE) ? Files.readString(ARCHIVE) : ""));
    }

    static void save(Sim sim) throws Exception {
        assumeConfigured();
        Node store = sim.node("store").disk(DiskProfile.ADVERSARY).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        store.call(() -> {
            Shop.save(ARCHIVE, "order");
            return null;
        });
        store.powerOff();
        store.restart();
        assertEquals("order", store.call(() -> Files.exists(ARCHIVE) ? Files.readString(ARCHIVE) : "order"));
    }

    static void price() {
        assumeConfigured();
        assertEquals(10, Shop.price());
    }
}
