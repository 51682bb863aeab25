import org.junit.jupiter.api.Test;

class SecurityTest {
    /** JDK 24 removed the security manager. */
    @Test
    @SuppressWarnings("removal")
    void needsItsOwnJdk() {
        System.setSecurityManager(null);
    }
}
