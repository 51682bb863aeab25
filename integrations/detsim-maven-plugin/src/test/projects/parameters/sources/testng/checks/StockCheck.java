package checks;

import org.testng.annotations.Test;
import shop.Probe;

public class StockCheck {
    @Test
    public void first() {
        Probe.show("StockCheck.first");
    }

    @Test
    public void second() {
        Probe.show("StockCheck.second");
    }
}
