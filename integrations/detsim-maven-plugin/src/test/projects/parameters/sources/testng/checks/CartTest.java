package checks;

import org.testng.annotations.Test;
import shop.Probe;

public class CartTest {
    @Test
    public void first() {
        Probe.show("CartTest.first");
    }

    @Test(groups = "slow")
    public void second() {
        Probe.show("CartTest.second");
    }
}
