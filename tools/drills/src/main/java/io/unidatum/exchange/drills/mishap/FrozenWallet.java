package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A token's issuer freezes a payout wallet, which can still receive, and a large deposit follows. If the exchange's
 * reserve covers what is frozen, withdrawals must go on. Otherwise they must pause.
 */
final class FrozenWallet implements Mishap {
    /** Both accounts have the same wallet, since their numbers are even and there are two wallets. */
    private static final long FIRST_ACCOUNT = 1_002;

    private static final long SECOND_ACCOUNT = 1_004;
    private static final long FROZEN = 1_000 * ONE;

    /** How long the exchange has to sweep the deposit. During a pause it may also leave it where it is. */
    private static final Duration SWEEP_TIME = Duration.ofMinutes(1);

    private final MishapAsset token;
    private final EvmChain chain;
    private final AwkwardToken issuer;
    private final boolean hasReserve;
    private String wallet;

    FrozenWallet(final Stage stage, final boolean hasReserve) throws IOException {
        token = stage.token();
        chain = new EvmChain(stage, token);
        issuer = AwkwardToken.install(chain.node(), EthereumDevnet.TOKEN);
        this.hasReserve = hasReserve;
    }

    @Override
    public String promise() {
        return hasReserve
                ? "the other wallet pays while one is frozen and the reserve covers it"
                : "withdrawals pause, and nothing more is sent to the frozen wallet";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(FIRST_ACCOUNT, token, FROZEN);
        customers.awaitSweep(FIRST_ACCOUNT, token);
        for (final String each : chain.wallets()) {
            if (chain.balance(each, token) == FROZEN) {
                wallet = each;
            } else if (hasReserve) {
                chain.pay(each, token, 2 * FROZEN);
            }
        }
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        issuer.freeze(wallet, true);
        if (hasReserve) {
            customers.awaitReconciliations(2);
        } else {
            customers.claims().justifyPause();
            customers.await(
                    "withdrawals pause", () -> !customers.books().pauses().isEmpty());
        }
        customers.deposit(SECOND_ACCOUNT, token, 50_000 * ONE);
        customers.awaitCredits();
        if (hasReserve) {
            customers.withdraw(SECOND_ACCOUNT, token, 40_000 * ONE);
        } else {
            final String address = customers.address(SECOND_ACCOUNT, token);
            Await.problems("the deposit is swept", SWEEP_TIME, () -> customers.isSwept(address, token));
        }
    }

    @Override
    public List<String> harm(final ChainLedgerTotals books) throws IOException {
        final long added = chain.balance(wallet, token) - FROZEN;
        return added > 0 ? List.of(added / ONE + " tokens were sent to the wallet after it was frozen") : List.of();
    }

    @Override
    public void clearUp() throws IOException {
        issuer.freeze(wallet, false);
    }
}
