package com.example.shop;

import org.junit.Test;

public class OldTest {
    @Test
    public void waits() throws InterruptedException {
        System.out.println("OldTest on " + Runtime.version().feature());
        Thread.sleep(10);
    }
}
