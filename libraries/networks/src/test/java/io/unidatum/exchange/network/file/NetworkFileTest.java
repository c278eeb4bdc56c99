package io.unidatum.exchange.network.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkFileTest {
    private static final String GOOD = """
            [{
              "name": "ethereum",
              "nodes": ["http://user:secret@10.77.0.12:8545"],
              "chain_id": 1,
              "deposit_key": "xpub661MyMwAqRbcFtXgS5sYJABqqG9YLmC4Q1Rdap9gSE8N\
qtwybGhePY2gZ29ESFjqJoCu1Rupje8YtGqsefD265TMg7u\
sUDFdp6W1EGMcet8",
              "confirmations": {"0": 12, "1000": "final"},
              "assets": [
                {"asset": "ETH", "asset_id": 4, "minimum": 0.001, "confirmations": 6},
                {"asset": "USDC", "asset_id": 5, "minimum": "1",
                 "contract": "0xa0b86991c6218b36c1d19d4a2e9eb0ce3606eb48",
                 "decimals": 6}
              ]
            }]""";

    @TempDir
    Path folder;

    @Test
    void shouldReadNetworks() throws IOException {
        final NetworkSettings network =
                NetworkFile.load(file("\uFEFF" + GOOD.replace("\n", "\r\n"))).get(0);
        final NetworkAsset ether = network.assets().get(0);
        final NetworkAsset dollars = network.assets().get(1);
        assertThat(ether.minimumAmount()).isEqualTo(100_000);
        assertThat(network.confirmations(ether).required(Long.MAX_VALUE)).isEqualTo(6);
        final Confirmations confirmations = network.confirmations(dollars);
        assertThat(confirmations.required(999_99999999L)).isEqualTo(12);
        assertThat(confirmations.required(1_000_00000000L)).isEqualTo(Confirmations.FINAL);
        final Head head = new Head(111, "0x", 50, 0);
        assertThat(confirmations.areMet(head, 100, 1)).isTrue();
        assertThat(confirmations.areMet(head, 101, 1)).isFalse();
        assertThat(confirmations.areMet(head, 50, Long.MAX_VALUE)).isTrue();
        assertThat(confirmations.areMet(head, 51, Long.MAX_VALUE)).isFalse();
        assertThat(network.requiresFinality()).isTrue();
    }

    @Test
    void shouldCountInTheUnitsOfTheExchangeAndRoundDown() throws IOException {
        final NetworkSettings network = NetworkFile.load(file(GOOD)).get(0);
        final NetworkAsset ether = network.assets().get(0);
        assertThat(ether.amount(new BigInteger("1234567899999999999"))).contains(123_456_789L);
        assertThat(ether.amount(BigInteger.ONE)).contains(0L);
        assertThat(ether.amount(BigInteger.TEN.pow(40))).isEmpty();
        assertThat(network.assets().get(1).amount(BigInteger.valueOf(2_500_001)))
                .contains(250_000_100L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"confirmations\": { | \"confirmation\": { | there is no setting confirmation;",
                "\"chain_id\": 1 | \"chain_id\": 0 | ethereum needs chain_id",
                "\"decimals\": 6 | \"decimals\": 6, \"scale\": 100 | scale must be 1, 1000 or 1000000",
                "gSE8N | gSE8M | deposit_key: its checksum is wrong",
                "\"1000\": \"final\" | \"1000\": \"finel\" | or \"final\", not \"finel\"",
                "{\"0\": 12, | { | confirmations must begin with the amount",
                "0.001 | 0 | ETH needs minimum",
                "0.001 | 0.0000000001 | more than 8 decimals",
                "\"decimals\": 6 | \"decimals\": null | USDC needs decimals",
                "0xa0b8 | 0xa0b | is not a contract's address",
                "\"asset_id\": 4, | \"elsewhere\": true, | ETH needs asset_id",
                "\"chain_id\": 1 | \"chain_id\": 1, \"cold_address\": \"0x12\" | cold_address is mistyped",
                "USDC | ETH | has ETH twice",
                "http: | ftp: | must be an http or https URL",
                "user:secret | user:secret ^w | line 3: nodes must be a list of http or https URLs",
                "[\"http://user:secret@10.77.0.12:8545\"] | \"http://user:secret@node\" | nodes must be a list",
                "\"http://user:secret@10.77.0.12:8545\" | secret | line 3: this is not valid JSON",
                "\"http://user:secret@10.77.0.12:8545\" | null | line 3: nodes has an empty value",
                "\"asset_id\": 4 | \"asset_id\": 4, \"hourly_limit\": \"\" | line 8: hourly_limit has an empty value",
                "\"chain_id\": 1 | \"chain_id\": 1, \"withdrawals\": \" \" | withdrawals has an empty value",
                "\"chain_id\": 1 | \"chain_id\": 1, \"withdrawals\": \"secret\" | withdrawals must be true or false",
                "\"chain_id\": 1 | \"chain_id\": 1, \"chain_id\": 2 | line 4: Duplicate field",
                "0.001 | \"0,001\" | minimum must be a number",
                "\"chain_id\": 1 | \"chain_id\": 1, \"requests_per_second\": 0.5 | requests_per_second must be a whole",
                "\"chain_id\": 1 | \"chain_id\": 1, \"stale_after_s\": 3.000 | stale_after_s must be a whole number",
                "\"chain_id\": 1 | \"chain_id\": 1, \"stale_after_s\": -1 | stale_after_s must be 0 or more",
                "\"chain_id\": 1 | \"chain_id\": 1, \"reserve_minimum\": -1 | reserve_minimum must be 0 or more",
                "\"chain_id\": 1 | \"chain_id\": 1, \"payout_wallets\": 4294967297 | payout_wallets must be a whole",
                "\"decimals\": 6 | \"decimals\": 6.5 | decimals must be a whole number",
                "\"asset_id\": 4 | \"asset_id\": 65540 | ETH: asset_id must be 0 to 65535",
                "\"1000\": \"final\" | \"1000\": \"final\", \"1000.0\": 1 | confirmations has the amount 1000.0 twice",
                ":8545 | :8545/#cookie=~/.bitcoin/.cookie | a cookie file in nodes must be a path that does not begin",
                ":8545 | :8545/#cookie=\u201c/srv/.cookie\u201d | a cookie file in nodes must be a path that does not",
                "user:secret | user:12#secret | a # in nodes must begin #cookie=PATH",
                "}] | } | line"
            })
    void shouldExplainAnInvalidFile(final String right, final String wrong, final String message) throws IOException {
        final String text = GOOD.replace(right, wrong);
        assertThat(text).isNotEqualTo(GOOD);
        assertThatThrownBy(() -> NetworkFile.load(file(text)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .satisfies(NetworkFileTest::assertHidesPassword);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"\"decimals\": 6", "\"decimals\": 8, \"contract\": \"0x12\""})
    void shouldRefuseATokensSettingsOnBitcoin(final String settings) {
        final String text = """
                [{"name": "bitcoin", "type": "bitcoin", "nodes": ["http://node"], "deposit_key": "xpub",
                  "assets": [{"asset": "BTC", "asset_id": 3, "minimum": 1, %s}]}]""".formatted(settings);
        assertThatThrownBy(() -> NetworkFile.parse(text)).hasMessageContaining("remove contract and decimals");
    }

    @Test
    void shouldReportAMissingFile() {
        assertThatThrownBy(() -> NetworkFile.load(folder.resolve("none.json")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("none.json: cannot be read (NoSuchFile");
    }

    @Test
    void shouldReadOrRefuseADamagedFileWithoutRevealingThePassword() {
        final List<String> damages =
                List.of("", "\"", " ", "^", "\\", ",", ":", "[", "]", "{", "}", "null", "\"\"", "-");
        Property.tries(300).check(inputs -> {
            final int at = inputs.draw("at", Generators.uniformIntegers(0, GOOD.length() - 1));
            final int length = inputs.draw("length", Generators.integers(0, 12));
            final String damage = inputs.draw("damage", Generators.elementsOf(damages));
            try {
                assertThat(NetworkFile.parse(new StringBuilder(GOOD)
                                .replace(at, at + length, damage)
                                .toString()))
                        .hasSize(1);
            } catch (final IllegalArgumentException ex) {
                assertHidesPassword(ex);
            }
        });
    }

    private static void assertHidesPassword(final Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            assertThat(cause).hasMessageNotContaining("secret");
        }
    }

    private Path file(final String text) throws IOException {
        return Files.writeString(folder.resolve("networks.json"), text);
    }
}
