package io.unidatum.exchange.engine;

/**
 * One random step, described by small numbers that shrink well. {@link StepWriter} interprets it only when it runs,
 * because it may refer to an order created by an earlier step.
 */
public record RandomStep(Kind kind, int account, int instrument, boolean buy, int a, int b, int c, int d) {
    /** The type of a step, with its relative frequency. */
    public enum Kind {
        LIMIT(14),
        IOC(3),
        FOK(3),
        MARKET(3),
        MARKET_FOK(1),
        MARKET_QUOTE(2),
        POST_ONLY(2),
        ICEBERG(4),
        GTD(3),
        STOP(2),
        STOP_LIMIT(3),
        TAKE_PROFIT(1),
        TAKE_PROFIT_LIMIT(2),
        TRAILING_STOP(3),
        OCO(4),
        LIST(10),
        ODD(3),
        CANCEL(4),
        REPLACE(8),
        AMEND(5),
        AMEND_SMALLER(2),
        AMEND_STOP(2),
        MASS_CANCEL(1),
        KILL_SWITCH(1),
        MASS_QUOTE(3),
        BATCH(2),
        STATUS(3),
        AUCTION(2),
        RULES(1),
        LIMITS(1),
        SPENDING(4),
        CONNECTION(3),
        SESSION_CLOSED(1),
        DEAD_MAN(1),
        WITHDRAWAL_RULES(2),
        WITHDRAW(5),
        END_WITHDRAWAL(3),
        TIMER(2),
        REPEAT(2),
        ADMIN(6),
        RETENTION(5),
        SUB_ACCOUNT(1),
        TRANSFER(2),
        FEES(3),
        PROTECTION(3),
        DAYS(1);

        final int weight;

        Kind(final int weight) {
            this.weight = weight;
        }
    }

    /** Derives a step with shifted values, for the parts of a batch or order list. */
    public RandomStep with(final Kind other, final int shift) {
        return new RandomStep(
                other, account, instrument, buy ^ shift % 2 == 1, a + 7 * shift, b + shift, c + shift, d + shift);
    }
}
