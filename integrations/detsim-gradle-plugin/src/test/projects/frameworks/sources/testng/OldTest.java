import org.testng.annotations.Test;

public class OldTest {
    @Test(groups = "old")
    public void fails() {
        throw new AssertionError("this test has run" + System.getProperty("listener", ""));
    }
}
