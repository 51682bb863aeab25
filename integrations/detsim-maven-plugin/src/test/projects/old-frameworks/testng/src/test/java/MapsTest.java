import java.util.Collections;
import org.testng.Assert;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Test;

/** TestNG 6.14.3 has no assertEquals(Map, Map). */
public class MapsTest {
    @DataProvider
    Object[][] counts() {
        return new Object[][] {{1}, {2}};
    }

    @Test(dataProvider = "counts")
    public void comparesMaps(int count) {
        Assert.assertEquals(Collections.singletonMap("apple", count), Collections.singletonMap("apple", count));
    }

    @Test
    public void isBrokenBehindTheUpgrade() {
        Assert.assertEquals(Collections.singletonMap("apple", 1), Collections.singletonMap("apple", 2));
    }
}
