package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithdrawalHazardsTest {
    private static final String NETWORKS = """
            [{"network": "ethereum", "chain": "eip155:1", "asset": "ETH", "contract": null},
             {"network": "ethereum", "chain": "eip155:1", "asset": "USDT",
              "contract": "0xdAC17F958D2ee523a2206206994597C13D831ec7"}]""";

    @ParameterizedTest
    @CsvSource({
        "ETH, 0x0000000000000000000000000000000000000000, nobody owns",
        "ETH, 0x000000000000000000000000000000000000000a, nobody owns",
        "DEC, DEC0000000000000000000000000000000000000000, nobody owns",
        "USDT, 0xdac17f958d2ee523a2206206994597c13d831ec7, contract",
        "ETH, 0xdAC17F958D2ee523a2206206994597C13D831ec7, contract"
    })
    void shouldRefuseAnAddressAtWhichMoneyIsLost(final String asset, final String address, final String reason)
            throws IOException {
        final ObjectMapper mapper = new ObjectMapper();
        final AssetNetworks networks = new AssetNetworks(mapper.readTree(NETWORKS));
        final ObjectNode request =
                mapper.createObjectNode().put("asset", asset).put("amount", "1").put("address", address);
        assertThatThrownBy(() -> WithdrawalParser.parse(request, networks))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(reason);
    }
}
