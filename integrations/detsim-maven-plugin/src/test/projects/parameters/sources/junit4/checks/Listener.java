package checks;

import org.junit.runner.Description;
import org.junit.runner.notification.RunListener;

public class Listener extends RunListener {
    @Override
    public void testRunStarted(Description all) {
        System.setProperty("color", "listener");
    }
}
