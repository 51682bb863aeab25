package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

class ReceiptTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("receipts");
    private final ListAppender<ILoggingEvent> receipts = new ListAppender<>();

    @BeforeEach
    void listen() {
        receipts.start();
        logger.addAppender(receipts);
    }

    @AfterEach
    void leave() {
        logger.detachAppender(receipts);
    }

    @Test
    void eachSaleHasOneReceipt() throws InterruptedException {
        for (int sale = 1; sale <= 3; sale++) {
            logger.info("sold {}", sale);
            Thread.sleep(10);
        }
        assertEquals(List.of("sold 1", "sold 2", "sold 3"),
                receipts.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
    }

    @Test
    void theTillIsNamedByItsOwnThread() throws InterruptedException {
        MDC.put("till", "one");
        var other = new Thread(() -> {
            MDC.put("till", "two");
            logger.info("sold");
        });
        other.start();
        other.join();
        logger.info("sold");
        assertEquals(List.of(Map.of("till", "two"), Map.of("till", "one")),
                receipts.list.stream().map(ILoggingEvent::getMDCPropertyMap).toList());
    }
}
