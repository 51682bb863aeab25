package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** The default socket factory follows the default context. A differential test would change that context for the real JVM. */
class DefaultTlsFactoriesTest {
    private static List<String> defaultSuites() {
        return List.of(((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites());
    }

    @Test
    void aNewDefaultContextAppliesAfterTheFirstUse() {
        Simulator.seed(1).run(_ -> {
            assertThat(defaultSuites()).contains("TLS_AES_128_GCM_SHA256");
            SSLContext older = SSLContext.getInstance("TLSv1.2");
            older.init(null, null, null);
            SSLContext.setDefault(older);
            assertThat(defaultSuites()).isNotEmpty().doesNotContain("TLS_AES_128_GCM_SHA256");
        });
    }
}
