package dev.detsim.tests.bugs.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The programs with each of their mistakes, as people test them: no test by its name, {@link PlantedTest} runs it. */
class Planted {
    private static final int ORDERS = 40;
    private static final int PRICE = 3;
    private static final int CLERKS = 3;
    private static final int QUESTIONS = 20;

    @Simulation(seeds = 300)
    void answersFirst(Sim sim) throws Exception {
        orders(sim, Orders.Mistake.ANSWERS_FIRST);
    }

    @Simulation(seeds = 300)
    void ignoresLostMembers(Sim sim) throws Exception {
        orders(sim, Orders.Mistake.IGNORES_LOST_MEMBERS);
    }

    @Simulation(seeds = 300)
    void forgets(Sim sim) throws Exception {
        orders(sim, Orders.Mistake.FORGETS);
    }

    @Simulation(seeds = 300)
    void takesItAgain(Sim sim) throws Exception {
        orders(sim, Orders.Mistake.TAKES_IT_AGAIN);
    }

    @Simulation(seeds = 300)
    void bytesNotForced(Sim sim) throws Exception {
        till(sim, Till.Mistake.BYTES_NOT_FORCED);
    }

    @Simulation(seeds = 300)
    void nameNotForced(Sim sim) throws Exception {
        till(sim, Till.Mistake.NAME_NOT_FORCED);
    }

    @Simulation(seeds = 300)
    void deletesFirst(Sim sim) throws Exception {
        till(sim, Till.Mistake.DELETES_FIRST);
    }

    @Simulation(seeds = 300)
    void twoFiles(Sim sim) throws Exception {
        till(sim, Till.Mistake.TWO_FILES);
    }

    @Simulation(seeds = 300)
    void looksThenTakes(Sim sim) throws Exception {
        desk(sim, Desk.Mistake.LOOKS_THEN_TAKES);
    }

    @Simulation(seeds = 300)
    void losesBrokenLines(Sim sim) throws Exception {
        desk(sim, Desk.Mistake.LOSES_BROKEN_LINES);
    }

    @Simulation(seeds = 300)
    void returnsBrokenLinesTwice(Sim sim) throws Exception {
        desk(sim, Desk.Mistake.RETURNS_BROKEN_LINES_TWICE);
    }

    @Simulation(seeds = 300)
    void locksBackwards(Sim sim) throws Exception {
        desk(sim, Desk.Mistake.LOCKS_BACKWARDS);
    }

    @Simulation(seeds = 300)
    void rightOrders(Sim sim) throws Exception {
        orders(sim, Orders.Mistake.NONE);
    }

    @Simulation(seeds = 300)
    void rightTill(Sim sim) throws Exception {
        till(sim, Till.Mistake.NONE);
    }

    @Simulation(seeds = 300)
    void rightDesk(Sim sim) throws Exception {
        desk(sim, Desk.Mistake.NONE);
    }

    /** Customers ask each member in turn; in the end two have each order that was confirmed, and nobody has one twice. */
    private static void orders(Sim sim, Orders.Mistake mistake) throws Exception {
        var names = List.of("n1", "n2", "n3");
        sim.faults(Faults.swarm(), names.stream().map(name -> sim.node(name).main(() -> {
            var others = names.stream().filter(other -> !other.equals(name)).toList();
            Lines.serve(new Orders(others, mistake)::answer);
        }).start()).toList());
        var confirmed = new ArrayList<String>();
        for (int i = 0; i < ORDERS; i++) {
            var member = names.get(i % names.size());
            var order = "order-" + i;
            sim.operation(order, () -> {
                if (isConfirmed(member, order)) {
                    confirmed.add(order);
                }
            });
            Thread.sleep(200);
        }
        sim.heal();
        Thread.sleep(2_000);
        var kept = new ArrayList<String>();
        for (var name : names) {
            var orders = List.of(Lines.ask(name, "all").split(" "));
            assertThat(orders).as("orders of " + name).doesNotHaveDuplicates();
            kept.addAll(orders);
        }
        assertThat(confirmed).allSatisfy(
                order -> assertThat(kept.stream().filter(order::equals)).as("members that have " + order)
                        .hasSizeGreaterThanOrEqualTo(2));
    }

    private static boolean isConfirmed(String member, String order) {
        return Stream.of(1, 2, 3).anyMatch(_ -> {
            try {
                return Lines.ask(member, "add " + order).equals("confirmed");
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** After each start the till knows all sales that it has counted, and each had the same price. */
    private static void till(Sim sim, Till.Mistake mistake) throws Exception {
        var counted = new AtomicLong();
        var shop = sim.node("shop").main(() -> {
            while (true) {
                sell(mistake, counted);
            }
        }).start();
        sim.faults(Faults.swarm().quorum(0), List.of(shop));
        Thread.sleep(20_000);
        sim.heal();
        Thread.sleep(1_000);
    }

    /** Until the disk has an error: then it starts again. */
    private static void sell(Till.Mistake mistake, AtomicLong counted) throws InterruptedException {
        try {
            var till = new Till(mistake);
            assertThat(till.count()).as("sales").isGreaterThanOrEqualTo(counted.get());
            assertThat(till.sum()).as("sum of " + till.count() + " sales").isEqualTo(PRICE * till.count());
            while (true) {
                till.sell(PRICE);
                counted.set(till.count());
                Thread.sleep(100);
            }
        } catch (IOException e) {
            Thread.sleep(100);
        }
    }

    /** Whatever becomes of the other service, all clerks come to their end. */
    private static void desk(Sim sim, Desk.Mistake mistake) throws Exception {
        var archive = sim.node("archive").main(() -> Lines.serve(question -> "answer to " + question)).start();
        sim.faults(Faults.swarm().quorum(0), List.of(archive));
        var desk = new Desk("archive", mistake);
        var clerks = Stream.generate(() -> new Thread(() -> ask(desk))).limit(CLERKS).toList();
        clerks.forEach(Thread::start);
        for (int i = 0; i < 600 && clerks.stream().anyMatch(Thread::isAlive); i++) {
            Thread.sleep(200);
        }
        assertThat(clerks).as("clerks").noneMatch(Thread::isAlive);
    }

    private static void ask(Desk desk) {
        for (int i = 0; i < QUESTIONS; i++) {
            try {
                desk.serve("question " + i);
                assertThat(desk.report()).contains(" served, ");
                Thread.sleep(100);
            } catch (IOException e) {
                // the next one may be luckier
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
