package shop;

import org.junit.Test;
import org.junit.experimental.categories.Category;

public class CartTest {
    public interface Fast {
    }

    public interface Instant extends Fast {
    }

    public interface Db {
    }

    public interface Smoke {
    }

    public interface Broken {
    }

    @Test
    @Category({Fast.class})
    public void fast() {
    }

    @Test
    @Category({Instant.class})
    public void subtype() {
    }

    @Test
    @Category({Db.class})
    public void db() {
    }

    @Test
    @Category({Fast.class, Db.class})
    public void fastDb() {
    }

    @Test
    @Category({Fast.class, Db.class, Smoke.class})
    public void smoke() {
    }

    @Test
    @Category({Fast.class, Broken.class})
    public void broken() {
    }
}
