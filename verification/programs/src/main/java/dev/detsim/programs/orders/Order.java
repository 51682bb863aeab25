package dev.detsim.programs.orders;

/**
 * What a customer wants.
 *
 * @param id      chosen by the customer, so that an order that is sent twice is one
 * @param item    what it is
 * @param shipped whether it is on its way
 */
public record Order(String id, String item, boolean shipped) {
    private static final String COLUMNS = " ";

    static Order parse(String line) {
        String[] columns = line.split(COLUMNS);
        return new Order(columns[0], columns[1], Boolean.parseBoolean(columns[2]));
    }

    String line() {
        return String.join(COLUMNS, id, item, Boolean.toString(shipped));
    }

    Order onItsWay() {
        return new Order(id, item, true);
    }
}
