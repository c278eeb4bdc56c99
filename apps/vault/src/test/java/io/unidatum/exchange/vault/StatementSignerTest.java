package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.proof.SigningRequest;
import io.unidatum.exchange.network.proof.SigningRequest.Holder;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.network.proof.Statement.Liability;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatementSignerTest {
    private static final String ROOT = "ab".repeat(32);
    private static final NetworkSettings ETHEREUM =
            TestNetwork.settings(List.of(VaultHarness.NODE), TestNetwork.PAYING);
    private static final NetworkSettings BITCOIN = TestNetwork.bitcoin(VaultHarness.NODE, "");

    private long nowMs = 1_800_000_000_000L;
    private final AssetTotals totals = new AssetTotals(() -> nowMs);
    private final StatementSigner signer =
            new StatementSigner(TestNetwork.SEED, List.of(ETHEREUM, BITCOIN), totals, () -> nowMs);

    @BeforeEach
    void readTheJournal() {
        totals.add("BTC", 100);
        totals.begin(10);
        totals.change(20, TimeUnit.MILLISECONDS.toNanos(nowMs), "BTC", 50);
    }

    @Test
    void shouldSignTheTotalsOfTheStatedSequence() throws SigningRefusal {
        for (final Statement statement : List.of(statement(19, 100), statement(20, 150))) {
            final SigningRequest.Signatures signed = sign(statement);

            assertThat(Ed25519Key.verify(
                            HexFormat.of().parseHex(signed.key()),
                            statement.text(signed.key()).getBytes(StandardCharsets.US_ASCII),
                            HexFormat.of().parseHex(signed.signature())))
                    .isTrue();
        }
    }

    @Test
    void shouldRefuseATotalThatIsTooSmallOrMissing() {
        assertThatThrownBy(() -> sign(statement(20, 149))).hasMessageContaining("less BTC than the journal");
        assertThatThrownBy(() -> sign(new Statement(1, nowMs / 1_000, 20, ROOT, List.of())))
                .hasMessageContaining("less BTC than the journal");
    }

    @Test
    void shouldRefuseAnOldStateAndAnOldTime() throws SigningRefusal {
        assertThatThrownBy(() -> sign(statement(9, 100))).hasMessageContaining("too old");
        final Statement early = statement(20, 150);
        nowMs += AssetTotals.KEEP_MS + 1_000;

        assertThatThrownBy(() -> sign(statement(19, 100))).hasMessageContaining("too old");
        assertThatThrownBy(() -> sign(early)).hasMessageContaining("check the clocks");
        assertThat(sign(statement(20, 150)).signature()).isNotEmpty();
    }

    @Test
    void shouldPreventLineInjectionThroughAField() {
        assertThatThrownBy(() -> new Liability("A 1 " + ROOT + "\nasset B", 1, ROOT))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Statement(1, 1, 1, ROOT + "\n", List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** The expected signatures pass ethers' and bitcoinjs-message's checks. */
    @Test
    void shouldSignForItsOwnAddressesAlone() throws SigningRefusal {
        final String ether = new Addresses(ETHEREUM).wallets().get(1);
        final String coins = new Addresses(BITCOIN).deposit(1_001);

        final SigningRequest.Signatures signed = sign(
                statement(20, 150),
                new Holder("ethereum", ether, false, 1),
                new Holder("bitcoin", coins, true, 1_001),
                new Holder("bitcoin", TestNetwork.bitcoinAddress(7), false, 0),
                new Holder("unknown", ether, false, 1));

        assertThat(signed.holders())
                .containsExactly(
                        "0x2bd987d155d70580213f5ea8b8d4d0df5b6d1652f0e6a08f34f40f12bc5f74df"
                                + "75dca617f74f0f913437433282a37caa4d5d8621f3594cfcac80752bfca26a541c",
                        "KAGI8RKc6vwensYWS3a8tyH3K2hgagVWogNTB74T+rShOsD8Rz/VS6YIQ+be+t2o9U6GZRQFWNMHiWEtqY0Qqfc=",
                        null,
                        null);
    }

    private Statement statement(final long sequence, final long total) {
        return new Statement(
                1, nowMs / 1_000, sequence, Statement.NO_PREVIOUS, List.of(new Liability("BTC", total, ROOT)));
    }

    private SigningRequest.Signatures sign(final Statement statement, final Holder... holders) throws SigningRefusal {
        return signer.sign(new SigningRequest(statement, List.of(holders)));
    }
}
