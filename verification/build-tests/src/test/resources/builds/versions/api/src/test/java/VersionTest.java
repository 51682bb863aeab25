class VersionTest {
    @org.junit.jupiter.api.Test
    void printsThePlatform() {
        System.out.println("api has " + org.junit.platform.commons.JUnitException.class.getPackage().getImplementationVersion());
    }
}
