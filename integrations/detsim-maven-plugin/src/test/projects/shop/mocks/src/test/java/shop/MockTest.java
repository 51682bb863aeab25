package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class MockTest {
    @Test
    void mocksAClass() {
        var list = mock(ArrayList.class);
        when(list.size()).thenReturn(7);
        assertEquals(7, list.size());
    }
}
