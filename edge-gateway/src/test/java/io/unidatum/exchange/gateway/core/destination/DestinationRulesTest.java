package io.unidatum.exchange.gateway.core.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationRulesTest {
    private static final String ETHER = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private static final String BECH32 = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    private static final String LISTED = """
            {"networks": [{"network": "decoin", "asset": "DEC"},
              {"network": "ethereum", "chain": "eip155:1", "asset": "ETH", "contract": null},
              {"network": "ethereum", "chain": "eip155:1", "asset": "USD",
               "contract": "0xdAC17F958D2ee523a2206206994597C13D831ec7"},
              {"network": "ethereum", "chain": "eip155:1", "asset": "BTC"},
              {"network": "bitcoin", "chain": "bitcoin:main", "asset": "BTC"}]}""";
    private static final AssetNetworks NETWORKS = new AssetNetworks(
            Json.parseObject(LISTED.getBytes(StandardCharsets.UTF_8)).get("networks"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ETH | 0x0000000000000000000000000000000000000000  | nobody owns
            ETH | 0x000000000000000000000000000000000000000a  | nobody owns
            DEC | DEC0000000000000000000000000000000000000000 | nobody owns
            USD | 0xdac17f958d2ee523a2206206994597c13d831ec7  | contract
            ETH | 0xdAC17F958D2ee523a2206206994597C13D831ec7  | contract
            ETH | 0x5aaeb6053f3e94c9b9a09f33669435e7ef1bea    | not an address on ethereum
            ETH | bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4  | not an address on ethereum
            USD | DE89370400440532013000                      | not an address on ethereum
            """)
    void shouldRefuseAnAddressAtWhichMoneyIsLost(final String asset, final String address, final String reason) {
        final DestinationRules rules = rules(asset, 8, null);
        final Payee typed = new Payee(address, "");

        assertThatThrownBy(() -> rules.checkPayee(rules.normalise(typed, null))).hasMessageContaining(reason);
        assertThatThrownBy(() -> rules.checkPayee(rules.normaliseEntry(typed))).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            de89 3704 0044 0532 0130 00 | ''                                          | accepted
            12345678                    | Zoë, sort code 20-00-00                     | accepted
            12345678                    | Zoë Sort Code: 20 00 00                     | accepted
            123456789                   | Zoë, routing number 021000021               | accepted
            123456789                   | Société Bic, BIC chasus33xxx                | accepted
            123456789                   | Zoë, bank code HDFC0000123                  | accepted
            hello                       | ''                                          | INVALID_ADDRESS
            hello                       | Zoë, BIC CHASUS33                           | INVALID_ADDRESS
            DE88370400440532013000      | Zoë, BIC CHASUS33                           | INVALID_ADDRESS
            ZZ0123456789012345          | Zoë, BIC CHASUS33                           | INVALID_ADDRESS
            12345678                    | ''                                          | INVALID_BANK_CODE
            12345678                    | Zoë                                         | INVALID_BANK_CODE
            12345678                    | Zoë, sort code 20-00-0                      | INVALID_BANK_CODE
            12345678                    | Zoë, sort code 11-11-11, sort code 20-00-00 | INVALID_BANK_CODE
            123456789                   | Zoë, routing number 021000012               | INVALID_BANK_CODE
            123456789                   | Zoë, routing number 000000000               | INVALID_BANK_CODE
            123456789                   | Zoë, BIC CHASZZ33                           | INVALID_BANK_CODE
            123456789                   | Zoë, bank code unknown                      | INVALID_BANK_CODE
            """)
    void shouldNeedAnIbanOrTheCodeOfTheBank(final String address, final String beneficiary, final String outcome) {
        assertThat(outcome(rules("GBP", 2, null), new Payee(address, beneficiary)))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EUR | 2 |                             | INVALID_BANK_CODE | INVALID_ADDRESS
            JPY | 2 |                             | INVALID_BANK_CODE | INVALID_ADDRESS
            EUR | 8 | DE89 3704 0044 0532 0130 00 | INVALID_BANK_CODE | INVALID_ADDRESS
            CNH | 8 | Example Ltd, BIC BKCHHKHH   | INVALID_BANK_CODE | INVALID_ADDRESS
            EUR | 8 |                             | INVALID_BANK_CODE | accepted
            MNT | 8 | Send MNT to our custodian   | INVALID_BANK_CODE | accepted
            MNT | 6 |                             | accepted          | accepted
            MTL | 8 |                             | accepted          | accepted
            LTC | 2 |                             | accepted          | accepted
            USD | 2 | IBAN DE89370400440532013000 | INVALID_ADDRESS   | accepted
            """)
    void shouldApplyTheRulesForBanksOnlyToBankMoney(
            final String asset,
            final int decimals,
            final String instructions,
            final String ofAccountNumber,
            final String ofChainAddress) {
        final DestinationRules rules = rules(asset, decimals, instructions);

        assertThat(outcome(rules, new Payee("12345678", "Zoë"))).isEqualTo(ofAccountNumber);
        assertThat(outcome(rules, new Payee(ETHER, "Zoë"))).isEqualTo(ofChainAddress);
    }

    @Test
    void shouldNotMistakeTheAddressOfACoinForAnIban() {
        final Payee typed = new Payee("de88370400440532013000", "Zoë");

        assertThat(rules("LTC", 8, null).normalise(typed, null)).isEqualTo(typed);
    }

    @Test
    void shouldTakeAnEntryForAnyNetworkOfItsAsset() {
        final DestinationRules rules = rules("BTC", 8, null);

        assertThat(rules.normaliseEntry(new Payee(ETHER.toLowerCase(Locale.ROOT), "")))
                .isEqualTo(new Payee(ETHER, ""));
        assertThat(rules.normaliseEntry(new Payee(BECH32.toUpperCase(Locale.ROOT), "")))
                .isEqualTo(new Payee(BECH32, ""));
    }

    private static DestinationRules rules(final String asset, final int decimals, final String instructions) {
        return new DestinationRules(new AssetView(1, asset, "", decimals, 1), NETWORKS, instructions);
    }

    /** Returns the outcome that a withdrawal and an entry of the address book share. */
    private static String outcome(final DestinationRules rules, final Payee typed) {
        final String ofWithdrawal = check(rules, () -> rules.normalise(typed, null));
        assertThat(check(rules, () -> rules.normaliseEntry(typed))).isEqualTo(ofWithdrawal);
        return ofWithdrawal;
    }

    private static String check(final DestinationRules rules, final Supplier<Payee> payee) {
        try {
            rules.checkPayee(payee.get());
            return "accepted";
        } catch (final ApiException ex) {
            return ex.error().code();
        }
    }
}
