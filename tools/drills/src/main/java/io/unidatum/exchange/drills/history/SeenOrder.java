package io.unidatum.exchange.drills.history;

/**
 * An order reported in a response.
 *
 * @param status {@code new}, {@code partially_filled}, {@code filled}, {@code cancelled} or {@code expired}.
 * @param filled quantity in units of 10<sup>-8</sup>.
 * @param remaining open quantity in units of 10<sup>-8</sup>; 0 once it is closed.
 */
public record SeenOrder(long orderId, String status, long filled, long remaining) {
    public boolean isOpen() {
        return status.equals("new") || status.equals("partially_filled");
    }
}
