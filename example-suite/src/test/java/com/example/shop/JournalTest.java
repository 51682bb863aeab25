package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("FutureReturnValueIgnored")
class JournalTest {
    @TempDir
    private Path folder;
    private Journal journal;

    @BeforeEach
    void open() {
        journal = new Journal(folder.resolve("orders"));
    }

    @Test
    void isEmptyAtFirst() throws IOException {
        assertEquals(List.of(), journal.orders());
    }

    @Test
    void keepsTheOrder() throws IOException {
        journal.append("apple");
        journal.append("melon");
        assertEquals(List.of("apple", "melon"), journal.orders());
    }

    @Test
    void isReadByAnother() throws IOException {
        journal.append("apple");
        assertEquals(List.of("apple"), new Journal(folder.resolve("orders")).orders());
    }

    @Test
    void losesNothingOfFourWriters() throws Exception {
        var writers = Executors.newFixedThreadPool(4);
        for (int i = 0; i < 4; i++) {
            writers.submit(() -> {
                journal.append("apple");
                return null;
            });
        }
        writers.shutdown();
        writers.awaitTermination(5, java.util.concurrent.TimeUnit.SECONDS);
        assertEquals(4, journal.orders().size());
    }
}
