package shop;

import org.testng.annotations.Test;

public class UnlistedTest {
    @Test
    public void unlisted() {
    }
}
