package shop;

import static org.junit.Assert.assertEquals;

import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TestName;

public class OldTest {
    @Rule
    public TestName name = new TestName();

    @Test
    public void knowsItsName() {
        assertEquals("knowsItsName", name.getMethodName());
    }
}
