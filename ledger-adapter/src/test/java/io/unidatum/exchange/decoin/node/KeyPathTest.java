package io.unidatum.exchange.decoin.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.network.keys.MasterSeed;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class KeyPathTest {
    private static final String PINNED = "DECd071ded9c6feb7cd88682a71a57db39fde635db9";

    @Test
    void shouldDeriveADistinctStableKeyForEachWallet() {
        final TransferSigner signer =
                new TransferSigner(MasterSeed.of(HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f")));
        final KeyPath custody = new KeyPath(KeyPath.Branch.CUSTODY, 0);
        assertThat(custody).hasToString("m/44'/4474179'/1'/0/0");
        assertThat(DecoinAddress.of(signer.publicKey(custody))).isEqualTo(PINNED);
        assertThat(DecoinAddress.of(signer.publicKey(new KeyPath(KeyPath.Branch.CLEARING, 0))))
                .isNotEqualTo(PINNED);
    }
}
