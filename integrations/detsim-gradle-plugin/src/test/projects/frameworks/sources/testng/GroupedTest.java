import static org.testng.Assert.assertEquals;
import static org.testng.Assert.fail;

import org.testng.annotations.Test;

public class GroupedTest {
    @Test(groups = "old")
    public void isIncluded() {
        assertEquals(1 + 1, 2);
    }

    @Test(groups = {"old", "slow"})
    public void isExcluded() {
        fail("the groups were ignored");
    }

    @Test
    public void isNotIncluded() {
        fail("the groups were ignored");
    }
}
