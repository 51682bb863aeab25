package com.example.shop;

/** Sells a piece twice if two customers look at once. */
public final class Stock {
    private volatile int left;

    public Stock(int pieces) {
        left = pieces;
    }

    public void take() {
        left = left - 1;
    }

    public int left() {
        return left;
    }
}
