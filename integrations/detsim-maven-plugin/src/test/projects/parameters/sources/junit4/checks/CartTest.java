package checks;

import org.junit.Test;
import shop.Probe;

public class CartTest {
    @Test
    public void first() {
        Probe.show("CartTest.first");
    }

    @Test
    public void second() {
        Probe.show("CartTest.second");
    }
}
