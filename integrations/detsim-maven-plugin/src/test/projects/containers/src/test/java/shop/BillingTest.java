package shop;

import static com.github.tomakehurst.wiremock.client.WireMock.findAll;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.stubFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.junit5.WireMockRuntimeInfo;
import com.github.tomakehurst.wiremock.junit5.WireMockTest;
import org.junit.jupiter.api.Test;

@WireMockTest
class BillingTest {
    @Test
    void chargesOnce(WireMockRuntimeInfo provider) {
        stubFor(post("/charges").willReturn(ok()));

        new Billing(provider.getHttpBaseUrl()).charge("order-7");

        var keys = findAll(postRequestedFor(urlEqualTo("/charges"))).stream()
                .map(request -> request.getHeader("Idempotency-Key"));
        assertThat(keys.distinct().count()).as("charges").isEqualTo(1);
    }
}
