package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.custody.trial.NetworkTrial;
import io.unidatum.exchange.fixtures.chains.Bitcoind;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Tests the credentials and the permissions of a real node. {@code JsonRpcTest} imitates its responses. */
@Slow
@EnabledIfEnvironmentVariable(named = "BITCOIND", matches = ".+")
class BitcoindAccessTest {
    @Test
    void shouldFollowTheCookieThroughARestart() throws IOException {
        try (Bitcoind node = new Bitcoind()) {
            final JsonRpc client = new JsonRpc(node.cookieUrl());
            assertThat(client.call("getblockcount").asInt()).isZero();

            node.restart();

            assertThat(client.call("getblockcount").asInt()).isZero();
            assertThatThrownBy(() -> new JsonRpc(node.url("stranger")).call("getblockcount"))
                    .hasMessageContaining("refuses the credentials");
        }
    }

    @Test
    void shouldFailTheTrialForAUserWhoMayOnlyReadBlocks() throws IOException {
        try (Bitcoind node = new Bitcoind(
                "-rpcauth=" + Bitcoind.login("reader"),
                "-rpcwhitelist=reader:getblockhash,getblockchaininfo,getblockheader,getblockcount,getblock")) {
            new JsonRpc(node.cookieUrl()).call("generatetoaddress", 1, TestNetwork.bitcoinAddress(2));
            final List<Finding> findings = new ArrayList<>();

            new NetworkTrial(TestNetwork.bitcoin(node.url("reader"), ""), findings::add).run();

            assertThat(findings.stream()
                            .filter(finding -> finding.verdict() == Finding.Verdict.FAILED)
                            .toList()
                            .toString())
                    .contains("sendrawtransaction", "estimatesmartfee", "getmempoolinfo", "gettxout");
        }
    }
}
