package cases;

import static org.testng.Assert.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.testng.annotations.Test;

public class SeatTest {
    @Test(invocationCount = 20)
    public void isSoldOnce() throws InterruptedException {
        var seats = new AtomicInteger(1);
        Runnable book = () -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        };
        var other = new Thread(book);
        other.start();
        book.run();
        other.join();
        assertEquals(seats.get(), 0);
    }
}
