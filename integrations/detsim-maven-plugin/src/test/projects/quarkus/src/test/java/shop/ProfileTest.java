package shop;

import static io.restassured.RestAssured.post;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A profile gets an application of its own. */
@QuarkusTest
@TestProfile(ProfileTest.Polite.class)
class ProfileTest {
    public static class Polite implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("shop.apology", "sorry");
        }
    }

    @Inject
    Stock stock;

    @Test
    void apologizes() {
        assertEquals("sorry", post("/orders").asString());
    }

    @Nested
    class Beans {
        @Test
        void startEmptyInEachRun() {
            assertEquals(0, stock.left());
            stock.fill(3);
        }
    }
}
