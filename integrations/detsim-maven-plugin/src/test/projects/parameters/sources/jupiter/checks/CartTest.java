package checks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import shop.Probe;

@ExtendWith(Extension.class)
public class CartTest {
    @Test
    public void first() {
        Probe.show("CartTest.first");
    }

    @Test
    @Tag("slow")
    public void second() {
        Probe.show("CartTest.second");
    }
}
