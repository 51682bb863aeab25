package shop;

import static io.restassured.RestAssured.post;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@QuarkusTest
class OrdersTest {
    @Inject
    Stock stock;

    @Test
    void sellsAnItem() {
        stock.fill(1);
        assertEquals("sold", post("/orders").asString());
        assertEquals("sold out", post("/orders").asString());
    }

    @Test
    void sellsTheLastItemOnce() throws InterruptedException {
        stock.fill(1);
        var buyers = Stream.generate(() -> new Thread(() -> post("/orders"))).limit(4).toList();
        buyers.forEach(Thread::start);
        for (Thread buyer : buyers) {
            buyer.join();
        }
        assertEquals(0, stock.left());
    }
}
