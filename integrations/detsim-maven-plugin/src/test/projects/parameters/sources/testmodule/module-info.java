open module checks {
    requires shop;
    requires org.junit.jupiter.api;
}
