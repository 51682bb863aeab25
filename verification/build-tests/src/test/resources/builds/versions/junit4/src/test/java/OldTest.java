public class OldTest {
    @org.junit.Test
    public void runs() {
    }
}
