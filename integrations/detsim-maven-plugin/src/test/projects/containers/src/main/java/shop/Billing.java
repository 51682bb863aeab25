package shop;

import java.util.UUID;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

public class Billing {
    private final RestClient provider;

    public Billing(String url) {
        var requests = new SimpleClientHttpRequestFactory();
        requests.setReadTimeout(5000);
        provider = RestClient.builder().baseUrl(url).requestFactory(requests).build();
    }

    public void charge(String order) {
        try {
            send(order);
        } catch (RestClientException e) {
            send(order);
        }
    }

    private void send(String order) {
        String key = UUID.randomUUID().toString();
        provider.post().uri("/charges").header("Idempotency-Key", key).body(order).retrieve().toBodilessEntity();
    }
}
