import org.junit.Test;

public class OldTest {
    @Test
    public void fails() {
        throw new AssertionError("this test has run");
    }
}
