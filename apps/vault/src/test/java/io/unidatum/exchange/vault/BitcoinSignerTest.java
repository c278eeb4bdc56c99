package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.CoinClaim;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which Bitcoin transactions the vault signs. */
class BitcoinSignerTest extends VaultHarness {
    private static final String OUTSIDE = TestNetwork.bitcoinAddress(2);

    @Override
    List<NetworkSettings> networks() {
        return List.of(TestNetwork.bitcoin(NODE, ""));
    }

    @BeforeEach
    void requestTwo() {
        request(1, "BTC", ONE, OUTSIDE);
        request(2, "BTC", 2 * ONE, OUTSIDE);
    }

    @Test
    void shouldKeepTheWithdrawalsAndCoinsOfAPaymentInEveryReplacement() throws Exception {
        final Payment first = vault.pay(asking(5, List.of(coin(0, 5)), 1L, 2L, 2L));
        assertThat(first.outputs()).hasSize(2);
        // After a crash, the request is repeated with different coins.
        restart();
        assertThat(vault.pay(asking(5, List.of(coin(1, 5)), 2L))).isEqualTo(first);

        final Payment raised = raise(first, 50, List.of(coin(1, 5)));
        assertThat(raised.coins()).containsExactly(coin(0, 5), coin(1, 5));
        assertThat(raised.ids()).hasSize(2).containsAll(first.ids());
        assertThat(raised.fee()).isGreaterThan(first.fee().multiply(BigInteger.TEN));

        // The replacement omits the finished withdrawal, and still pays a higher fee than the original.
        journal.remove(2L);
        final Payment smaller = raise(first, 1, List.of());
        assertThat(smaller.outputs()).extracting(Payment.Output::leftOut).containsExactly(false, true);
        assertThat(smaller.price().gas()).isLessThan(raised.price().gas());
        assertThat(smaller.fee()).isGreaterThan(raised.fee());
    }

    @Test
    void shouldPayOnlyOpenWithdrawalsWithinTheLimit() throws Exception {
        request(3, "BTC", 8 * ONE, OUTSIDE);
        assertThat(vault.pay(asking(5, List.of(coin(0, 20)), 1L, 2L, 3L, 4L)).outputs())
                .hasSize(2);
        assertRefused(asking(5, List.of(coin(1, 20)), 3L), "10 BTC, would leave within an hour");
        assertRefused(asking(5, List.of(coin(1, 20)), 4L), "no open withdrawal 4");
    }

    @Test
    void shouldRefuseSpentOrInsufficientCoins() throws Exception {
        final Payment first = vault.pay(asking(5, List.of(coin(0, 5), coin(1, 1)), 1L));
        assertThatThrownBy(() -> raise(first, 5, List.of(coin(1, 5)))).hasMessageContaining("is spent already");
        assertRefused(asking(5, List.of(coin(1, 5)), 2L), "is spent already");
        assertRefused(asking(5, List.of(new Spent("AB".repeat(32) + ":1", 0, 5 * ONE)), 2L), "inputs");
        assertRefused(asking(5, List.of(new Spent("ab".repeat(32) + ":01", 0, 5 * ONE)), 2L), "inputs");
        assertRefused(asking(5, List.of(coin(2, 1)), 2L), "do not cover");
        assertRefused(asking(10_000, List.of(coin(2, 5)), 2L), "fee_limit");
        final PaymentRequest move = asking(5, List.of(coin(2, 5)));
        move.recipient = OUTSIDE;
        move.units = BigInteger.valueOf(ONE);
        assertThatThrownBy(() -> vault.move(move)).hasMessageContaining("only to the wallet or the cold address");
    }

    @Test
    void shouldFreeACoinOnceBothTheLedgerAndTheJournalHaveEndedItsPayment() throws Exception {
        final Payment first = vault.pay(asking(5, List.of(coin(0, 5)), 1L));
        raise(first, 50, List.of(coin(1, 3)));
        final CoinClaim claim = new CoinClaim(coin(1, 3).id(), first.number());
        final PaymentRequest second = asking(5, List.of(coin(1, 3)), 2L);
        second.closed = List.of(first.number());
        assertClaimed(second, claim);
        journal.remove(1L);
        assertClaimed(asking(5, second.coins, 2L), claim);

        restart();
        second.coins = List.of(coin(1, 4));
        assertClaimed(second, claim);
        second.coins = List.of(coin(1, 3));
        final Payment paid = vault.pay(second);
        assertThat(paid.coins()).containsExactly(coin(1, 3));

        request(3, "BTC", ONE, OUTSIDE);
        second.withdrawals = List.of(3L);
        assertClaimed(second, new CoinClaim(claim.coin(), paid.number()));
    }

    @Test
    void shouldFreeTheCoinsOfAClosedTransferBetweenOwnAddresses() throws Exception {
        final PaymentRequest move = asking(5, List.of(coin(0, 5)));
        move.recipient = new Addresses(networks().get(0)).wallets().get(0);
        move.units = BigInteger.valueOf(ONE);
        final Payment moved = raise(vault.move(move), 50, List.of(coin(1, 3)));
        final PaymentRequest request = asking(5, List.of(coin(1, 3)), 1L);
        assertClaimed(request, new CoinClaim(coin(1, 3).id(), moved.number()));
        request.closed = List.of(moved.number());
        assertThat(vault.pay(request).coins()).containsExactly(coin(1, 3));
    }

    @Test
    void shouldNotReplaceAPaymentWhoseChangeALaterOneSpends() throws Exception {
        final Payment first = vault.pay(asking(5, List.of(coin(0, 5)), 1L));
        vault.pay(asking(5, List.of(new Spent(first.ids().get(0) + ":1", 0, 3 * ONE)), 2L));

        assertThatThrownBy(() -> raise(first, 50, List.of())).hasMessageContaining("a later payment spends the change");
    }

    @Test
    void shouldNotReplaceAPaymentWhoseCoinALaterOneHasTakenOver() throws Exception {
        final Payment first = raise(vault.pay(asking(5, List.of(coin(0, 5)), 1L)), 50, List.of(coin(1, 3)));
        journal.remove(1L);
        final PaymentRequest second = asking(5, List.of(coin(1, 3)), 2L);
        second.closed = List.of(first.number());
        vault.pay(second);

        assertThatThrownBy(() -> raise(first, 90, List.of())).hasMessageContaining("has taken over coin");
    }

    @Test
    void shouldCancelAllWithdrawalsToAnAddressOrNone() throws Exception {
        request(3, "BTC", ONE, TestNetwork.bitcoinAddress(4));
        final PaymentRequest request = asking(5, List.of(), 1L);
        request.number = vault.pay(asking(5, List.of(coin(0, 5)), 1L, 2L, 3L)).number();
        assertThatThrownBy(() -> vault.cancel(request)).hasMessageContaining("only be left out together");
        request.withdrawals = List.of(1L, 2L);
        final Payment cancelled = vault.cancel(request);
        assertThat(cancelled.outputs()).extracting(Payment.Output::leftOut).containsExactly(true, true, false);
        assertThat(cancelled.coins()).containsExactly(coin(0, 5));
    }

    @Test
    void shouldNameNoPaymentForACoinThatTheRequestHasTwice() {
        final Spent coin = coin(0, 5);
        assertClaimed(asking(5, List.of(coin, coin), 1L), new CoinClaim(coin.id(), CoinClaim.UNKNOWN));
    }

    private void assertClaimed(final PaymentRequest request, final CoinClaim claim) {
        assertThatThrownBy(() -> vault.pay(request))
                .extracting(refusal -> CoinClaim.in(refusal.getMessage()))
                .isEqualTo(List.of(claim));
    }

    private void assertRefused(final PaymentRequest request, final String why) {
        assertThatThrownBy(() -> vault.pay(request)).hasMessageContaining(why);
    }

    private Payment raise(final Payment payment, final long rate, final List<Spent> coins) throws Exception {
        final PaymentRequest request = asking(rate, coins);
        request.number = payment.number();
        return vault.raise(request);
    }

    private PaymentRequest asking(final long rate, final List<Spent> coins, final Long... withdrawals) {
        final PaymentRequest request = asking(new Price(0, BigInteger.valueOf(rate), BigInteger.ZERO), withdrawals);
        request.coins = coins;
        return request;
    }

    private static Spent coin(final int number, final long units) {
        return new Spent("ab".repeat(32) + ":" + number, 0, units * ONE);
    }
}
