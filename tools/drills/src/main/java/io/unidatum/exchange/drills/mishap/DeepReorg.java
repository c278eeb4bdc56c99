package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import java.io.IOException;
import java.util.List;

/**
 * A chain replaces the blocks of completed withdrawals, far beyond their confirmations, and forgets their transactions.
 * Another customer withdraws before the exchange has had time to repair that.
 */
final class DeepReorg implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final int FURTHER_BLOCKS = 3;

    private final MishapAsset coin;
    private final ReorgChain chain;

    DeepReorg(final Stage stage, final ReorgChain chain) {
        coin = stage.coin();
        this.chain = chain;
    }

    @Override
    public String promise() {
        return "completed withdrawals arrive although a reorg deeper than their confirmations has undone them";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(ACCOUNT, coin, 10 * ONE);
        customers.awaitCredits();
    }

    /** On an EVM chain, the reorg can also undo the deposit's sweep, which funds the withdrawals. */
    @Override
    public void strike(final Customers customers) throws IOException {
        final long fork = chain.height();
        for (final long amount : List.of(ONE / 5, ONE / 2)) {
            customers.withdraw(ACCOUNT, coin, amount);
            customers.awaitWithdrawals();
        }
        final long completedAt = chain.height();
        customers.await("the payments are buried", () -> chain.height() >= completedAt + FURTHER_BLOCKS);
        chain.replaceBlocksAfter(fork);
        customers.withdraw(ACCOUNT, coin, 2 * ONE);
    }
}
