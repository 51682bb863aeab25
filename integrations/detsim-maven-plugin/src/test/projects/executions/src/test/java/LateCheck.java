import org.junit.jupiter.api.Test;

class LateCheck {
    @Test
    void passes() {
    }
}
