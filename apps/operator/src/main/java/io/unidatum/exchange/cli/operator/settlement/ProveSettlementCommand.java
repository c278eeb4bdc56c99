package io.unidatum.exchange.cli.operator.settlement;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.decoin.TradeProof;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange prove-settlement}: prints, and optionally verifies, the proof that a trade was settled on DeCoin. */
@Command(
        name = "prove-settlement",
        description = "Prints how a trade was settled on the DeCoin chain, with a proof.",
        footer = {
            "",
            "With --verify the proof is recomputed from the trade, and compared with the transfers on the",
            "DeCoin node, which must carry the same root.",
            "",
            "Exit code 0: proven (without --verify: printed); 1: something does not match; 2: wrong use;",
            "3: not all of it is on the chain yet; 4: the ledger adapter or the node does not answer."
        })
public final class ProveSettlementCommand extends BaseCommand implements UsesRunningSettings {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String PATH = "/internal/settlement/trades/";

    @Mixin
    private BindSettings network;

    @Mixin
    private LedgerSettings ledger;

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private DecoinSettings decoin;

    @Parameters(paramLabel = "TRADE_ID", description = "Id of the trade")
    private long tradeId;

    @Option(names = "--verify", description = "Recompute the proof and look the transfers up on the DeCoin node")
    private boolean verify;

    @Override
    public Integer call() throws JsonProcessingException {
        final String host = network.bindHost.equals("0.0.0.0") ? "127.0.0.1" : network.bindHost;
        // Only the active adapter serves proofs.
        final List<String> urls = Stream.concat(
                        Stream.of(host + ":" + ledger.adapter.statusPort), gateway.ledgerStatus.all().stream())
                .distinct()
                .map(endpoint -> "http://" + endpoint + PATH + tradeId)
                .toList();
        final Health.Response response = urls.stream()
                .map(Health::getPatiently)
                .filter(each -> each.code() != 0 && each.code() != 503)
                .findFirst()
                .orElse(null);
        if (response == null) {
            spec.commandLine()
                    .getErr()
                    .println("exchange: the ledger adapter does not answer at " + String.join(" or ", urls));
            return SettlementVerdict.UNREACHABLE;
        }
        if (!response.ok()) {
            throw new UserError(response.body().path("error").path("message").asText("HTTP " + response.code()));
        }
        if (!response.text("trade_id").equals(Long.toString(tradeId))) {
            throw new UserError("the ledger adapter has returned the proof of another trade");
        }
        out().println(response.body().toPrettyString());
        if (!verify) {
            return SettlementVerdict.PROVEN;
        }
        final String node = decoin.nodeUrl().toString().replaceAll("/$", "");
        final SettlementVerdict verdict = SettlementVerdict.of(
                MAPPER.treeToValue(response.body(), TradeProof.class), path -> Health.getPatiently(node + path));
        verdict.lines().forEach(out()::println);
        out().println(
                        switch (verdict.code()) {
                            case SettlementVerdict.PROVEN -> "PROVEN: trade " + tradeId + " is settled";
                            case SettlementVerdict.NOT_YET -> "NOT YET: trade " + tradeId + " is not settled in full";
                            case SettlementVerdict.UNREACHABLE ->
                                "UNKNOWN: the DeCoin node " + node + " does not answer";
                            default -> "NOT PROVEN: trade " + tradeId;
                        });
        return verdict.code();
    }
}
