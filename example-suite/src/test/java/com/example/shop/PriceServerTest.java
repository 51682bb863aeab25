package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceServerTest {
    private PriceServer server;

    @BeforeEach
    void start() throws IOException {
        server = new PriceServer(Map.of("apple", 2, "melon", 5));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private int ask(String article) throws IOException {
        try (var socket = new Socket("localhost", server.port());
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8).println(article);
            return Integer.parseInt(in.readLine());
        }
    }

    @ParameterizedTest
    @CsvSource({"apple, 2", "melon, 5", "car, -1"})
    void knowsPrices(String article, int price) throws IOException {
        assertEquals(price, ask(article));
    }

    @Test
    void servesOneAfterTheOther() throws IOException {
        assertEquals(2, ask("apple"));
        assertEquals(5, ask("melon"));
    }

    @Test
    void isGoneAfterItsEnd() throws IOException {
        server.close();
        assertThrows(IOException.class, () -> ask("apple"));
    }
}
