import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

@Suite(failIfNoTests = false)
@IncludeEngines("junit-jupiter")
@SelectClasses(Simulated.class)
class JupiterOnlyTest {
}
