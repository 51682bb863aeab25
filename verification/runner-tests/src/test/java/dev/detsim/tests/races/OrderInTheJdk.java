package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static dev.detsim.tests.races.Pairs.handOver;
import static dev.detsim.tests.races.Pairs.inTurn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.tests.races.Pairs.Box;
import java.beans.PropertyChangeSupport;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.management.Notification;
import javax.management.NotificationBroadcasterSupport;
import org.junit.jupiter.api.Test;

/** Monitors and volatile fields inside the JDK order threads, whatever class they are in. */
class OrderInTheJdk {
    private static final String BOX = "Box.value";

    private static final class Counting extends OutputStream {
        private final Box box = new Box();
        private boolean fails;

        @Override
        public void write(int b) {
            box.add();
        }

        @Override
        public void flush() throws IOException {
            box.add();
            if (fails) {
                throw new IOException("full");
            }
        }
    }

    /** In the racy version each thread has its own wrapper, and so its own lock. */
    @Test
    void theLockOfAWrapperGuardsTheStreamBehindIt() {
        List<Function<OutputStream, Flushable>> wrappers = List.of(BufferedOutputStream::new,
                out -> new PrintStream(out, false, StandardCharsets.UTF_8),
                out -> new PrintWriter(out, false, StandardCharsets.UTF_8),
                out -> new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8)), out -> {
                    var handler = new StreamHandler(out, new SimpleFormatter());
                    return () -> {
                        handler.publish(new LogRecord(Level.SEVERE, "text"));
                        handler.flush();
                    };
                });
        wrappers.forEach(wrap -> assertOnlyRacyIsReported(BOX, racy -> {
            var out = new Counting();
            var one = wrap.apply(out);
            var other = racy ? wrap.apply(out) : one;
            inTurn(one::flush, other::flush);
        }));
    }

    @Test
    void aSynchronizedMethodThatThrowsReleasesItsMonitor() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var out = new Counting();
            out.fails = true;
            var one = new BufferedOutputStream(out);
            var other = racy ? new BufferedOutputStream(out) : one;
            inTurn(() -> assertThatThrownBy(one::flush).hasMessage("full"),
                    () -> assertThatThrownBy(other::flush).hasMessage("full"));
        });
    }

    @Test
    void synchronizedStatePublishes() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var bytes = new ByteArrayOutputStream();
            handOver(racy, () -> bytes.write(1), () -> bytes.size() > 0);
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var text = new StringWriter();
            handOver(racy, () -> text.write("a"), () -> !text.toString().isEmpty());
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var failure = new Exception();
            handOver(racy, () -> failure.addSuppressed(new Exception()), () -> failure.getSuppressed().length > 0);
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var queue = new ReferenceQueue<Properties>();
            var reference = new WeakReference<>(new Properties(), queue);
            handOver(racy, reference::enqueue, () -> queue.poll() != null);
        });
    }

    @Test
    void volatileStatePublishes() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var thread = Thread.currentThread();
            handOver(racy, () -> thread.setName("ready"), () -> thread.getName().equals("ready"));
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var handler = new StreamHandler();
            handOver(racy, () -> handler.setLevel(Level.OFF), () -> handler.getLevel().equals(Level.OFF));
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            Thread.UncaughtExceptionHandler handler = (_, thrown) -> thrown.addSuppressed(new Exception());
            handOver(racy, () -> Thread.setDefaultUncaughtExceptionHandler(handler),
                    () -> handler.equals(Thread.getDefaultUncaughtExceptionHandler()));
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var source = new NotificationBroadcasterSupport();
            var called = new boolean[1];
            handOver(racy, () -> source.addNotificationListener((_, _) -> called[0] = true, null, null), () -> {
                source.sendNotification(new Notification("type", source, 1));
                return called[0];
            });
        });
    }

    /** The classes of {@code java.desktop} are not in the cache, and are rewritten when they are loaded. */
    @Test
    void modulesThatAreRewrittenOnDemand() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var bean = new PropertyChangeSupport("source");
            handOver(racy, () -> bean.addPropertyChangeListener(event -> assertThat(event).isNull()),
                    () -> bean.hasListeners(null));
        });
    }

    /** JLS 17.4.4: an interrupt synchronises with any thread that detects it. */
    @Test
    void anInterruptPublishesToAnyThread() {
        List.of(Thread.ofPlatform(), Thread.ofVirtual()).forEach(kind -> assertOnlyRacyIsReported(BOX, racy -> {
            var gate = new Box();
            var target = kind.unstarted(() -> {
                synchronized (gate) {
                    gate.add();
                }
            });
            // A thread that is blocked on a monitor keeps its interrupt status.
            synchronized (gate) {
                target.start();
                handOver(racy, target::interrupt, target::isInterrupted);
            }
            target.join();
        }));
    }

    @Test
    void aClassValuePublishesWhatItComputes() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var boxes = new ClassValue<Box>() {
                @Override
                protected Box computeValue(Class<?> type) {
                    var box = new Box();
                    box.add();
                    return box;
                }
            };
            inTurn(() -> {
                var box = boxes.get(String.class);
                if (racy) {
                    box.add();
                }
            }, () -> boxes.get(String.class).add());
        });
    }

    /** The monitor of standard output guards a {@code toString} that {@code printf} calls, but prints hide no race around them. */
    @Test
    void printsHideNoRace() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var counted = new Object() {
                @Override
                public String toString() {
                    box.add();
                    return "";
                }
            };
            Pairs.Work print = () -> {
                System.out.printf(Locale.ROOT, "%s", racy ? "" : counted);
                System.out.print(racy ? counted.toString() : "");
                System.out.printf(Locale.ROOT, "%s", "");
            };
            inTurn(print, print);
        });
    }

    /** {@code join} locks the thread object, but that is another variable than the volatile name in it. */
    @Test
    void askingForTheOwnNameHidesNoRace() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            inTurn(box::add, () -> {
                assertThat(Thread.currentThread().getName()).isEqualTo("b");
                (racy ? box : new Box()).add();
            });
        });
    }
}
