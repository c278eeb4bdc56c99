package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Knows all mishaps by name, and owns the chains of those that were started. */
public final class Mishaps implements AutoCloseable {
    private static final Map<String, Factory> ALL = all();

    private final List<MishapRun> runs = new ArrayList<>();

    @FunctionalInterface
    private interface Factory {
        Mishap create(Stage stage) throws IOException;
    }

    private static Map<String, Factory> all() {
        final Map<String, Factory> all = new LinkedHashMap<>();
        all.put("frozen-wallet", stage -> new FrozenWallet(stage, false));
        all.put("frozen-reserve", stage -> new FrozenWallet(stage, true));
        all.put("lagging-backend", LaggingBackend::new);
        all.put("indexing-node", IndexingNode::new);
        all.put("refused-recipient", RefusedRecipient::new);
        all.put("cheap-sweep", CheapSweep::new);
        all.put("lost-replacement", LostReplacement::new);
        all.put("lost-fee-increase", LostFeeIncrease::new);
        all.put("operator-fee", OperatorFee::new);
        all.put("false-dust", FalseDust::new);
        all.put("system-transfers", SystemTransfers::new);
        all.put("millisecond-timestamp", MillisecondTimestamp::new);
        all.put("deep-reorg", stage -> new DeepReorg(stage, new EvmChain(stage, stage.coin())));
        all.put("deep-bitcoin-reorg", stage -> new DeepReorg(stage, new CoinChain(stage, BitcoinNetwork.SIGNET)));
        return all;
    }

    /**
     * Returns the mishaps in a list that is separated by commas, or all if it is empty.
     *
     * @throws IllegalArgumentException if one is unknown.
     */
    public static List<String> select(final String names) {
        final List<String> chosen = names.isEmpty() ? List.copyOf(ALL.keySet()) : List.of(names.split(" *, *"));
        if (!ALL.keySet().containsAll(chosen)) {
            throw new IllegalArgumentException("MISHAPS=" + names + " must be some of " + ALL.keySet());
        }
        return chosen.stream().distinct().toList();
    }

    /** Starts the chains of the named mishaps. */
    public List<MishapRun> start(final RunningExchange exchange, final List<String> names) throws IOException {
        final PublicKeys keys = PublicKeys.of(exchange);
        for (final String name : names) {
            final Stage stage = new Stage(exchange, keys, name, runs.size());
            runs.add(new MishapRun(stage, ALL.get(name).create(stage)));
        }
        return List.copyOf(runs);
    }

    @Override
    public void close() {
        runs.forEach(MishapRun::close);
    }
}
