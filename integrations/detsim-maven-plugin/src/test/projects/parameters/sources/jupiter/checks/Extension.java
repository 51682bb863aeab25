package checks;

import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

public class Extension implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        context.getConfigurationParameter("shade").ifPresent(shade -> System.setProperty("color", shade));
    }
}
