package shop;

/** Counts what is sold, and loses a sale now and then if two customers come at once. */
public class Stock {
    private volatile int sold;

    public void sell() {
        sold = sold + 1;
    }

    public int sold() {
        return sold;
    }
}
