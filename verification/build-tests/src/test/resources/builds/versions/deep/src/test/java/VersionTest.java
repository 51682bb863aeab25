class VersionTest {
    @org.junit.jupiter.api.Test
    void printsThePlatform() {
        System.out.println("deep has " + org.junit.platform.commons.JUnitException.class.getPackage().getImplementationVersion());
    }
}
