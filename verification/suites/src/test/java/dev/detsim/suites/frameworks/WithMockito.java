package dev.detsim.suites.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.time.Instant;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mock;
import org.mockito.junit.jupiter.MockitoExtension;

/** Ordinary tests with mocks. Two of them fail: one by a call that never comes, one by a stubbing that nobody needs. */
@ExtendWith(MockitoExtension.class)
class WithMockito {
    @Mock
    private IntFunction<String> store;

    @Test
    void answers() {
        when(store.apply(1)).thenReturn("tea");
        assertEquals("tea", store.apply(1));
    }

    @Test
    void waitsForACall() {
        Thread.ofPlatform().start(() -> store.apply(2));
        verify(store, timeout(1_000)).apply(2);
    }

    @Test
    void waitsInVain() {
        verify(store, timeout(10)).apply(3);
    }

    @Test
    void stubsTooMuch() {
        when(store.apply(4)).thenReturn("never");
    }

    @Test
    void stopsTheClock() {
        try (var time = mockStatic(Instant.class, CALLS_REAL_METHODS)) {
            time.when(Instant::now).thenReturn(Instant.EPOCH);
            assertEquals(Instant.EPOCH, Instant.now());
        }
    }
}
