package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.destination.Payee;
import io.unidatum.exchange.gateway.core.history.KeyedPayments;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithdrawalTermsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            DE89370400440532013000,                        IBAN: de89 3704 0044 0532 0130 00,          ,         true
            DE89370400440532013000,                        DE89 3704 0044 0532 0130 01,                ,         false
            bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4,    BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4, ,         true
            CaseMatters,                                   casematters,                                ,         false
            0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed,    0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, ethereum, true
            0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAedon1, 0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, Ethereum, true
            0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAedon1, 0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, renamed,  true
            0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAedon1, 0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, arbitrum, false
            0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAedon1, 0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed, ,         false
            """)
    void shouldRecogniseADestinationHoweverItIsSpelt(
            final String stored, final String typed, final String network, final boolean isSame) {
        final ArrayNode networks = Json.array();
        networks.addObject().put("asset", "USD").put("network", "ethereum").put("chain", "eip155:1");
        networks.addObject().put("asset", "USD").put("network", "arbitrum").put("chain", "eip155:42161");
        final WithdrawalForm form = new WithdrawalForm("USD", 5, 1, new Payee(typed, " Zoe  Miller"), network);
        final KeyedPayments.Withdrawal first = new KeyedPayments.Withdrawal(
                "USD",
                new WithdrawalView(1, 1001, 1, 5, 1, stored, WithdrawalState.HELD, "", "", 0, 0, 1, "", ""),
                1L,
                HexFormat.of().formatHex(Sha256.of("Zoe Miller".getBytes(StandardCharsets.UTF_8))));

        assertThat(new WithdrawalTerms(form, new AssetNetworks(networks)).areThoseOf(first))
                .isEqualTo(isSame);
    }
}
