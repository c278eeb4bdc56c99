package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A Bitcoin payment has too little change for a fee increase, so its replacement adds a small coin, but the first
 * version is mined. Then fees fall to where every payment merges small coins.
 */
final class LostFeeIncrease implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final long FIRST_AMOUNT = ONE / 10;
    private static final long FIRST_RATE = 6;
    private static final long HIGH_RATE = 30;
    private static final long LOW_RATE = 3;

    /** Pays the first amount at the first rate, and leaves next to nothing. */
    private static final long TIGHT_COIN = FIRST_AMOUNT + 2_000;

    private static final long SMALL_COIN = 100_000;

    /** So many coins that the exchange wants fewer. */
    private static final List<Long> LARGE_COINS = Collections.nCopies(18, ONE / 2);

    private final MishapAsset coin;
    private final CoinChain chain;

    LostFeeIncrease(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new CoinChain(stage, BitcoinNetwork.REGTEST);
    }

    @Override
    public String promise() {
        return "Bitcoin withdrawals go on after a replacement that added a coin was not mined";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) {
        final List<Long> coins = new ArrayList<>(List.of(TIGHT_COIN, SMALL_COIN));
        coins.addAll(LARGE_COINS);
        chain.node().estimate(FIRST_RATE);
        chain.node().pay(customers.address(ACCOUNT, coin), coins);
        coins.forEach(amount -> customers.claims().addDeposit(ACCOUNT, coin, amount));
        customers.awaitCredits();
    }

    @Override
    public void strike(final Customers customers) {
        final BitcoinModel node = chain.node();
        chain.mining(false);
        customers.withdraw(ACCOUNT, coin, FIRST_AMOUNT);
        customers.await("the first withdrawal is sent", () -> !node.isPoolEmpty());
        node.estimate(HIGH_RATE);
        customers.await("its fee is raised", () -> node.lostReplacements() > 0);
        chain.mining(true);
        customers.awaitWithdrawals();
        node.estimate(LOW_RATE);
        for (final long amount : List.of(ONE / 5, ONE * 7 / 10, ONE * 3 / 2)) {
            customers.withdraw(ACCOUNT, coin, amount);
        }
    }

    @Override
    public void end() {
        chain.mining(true);
    }
}
