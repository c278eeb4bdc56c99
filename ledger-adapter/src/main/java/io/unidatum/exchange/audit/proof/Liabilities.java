package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.network.proof.Statement;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sum trees of all assets with a positive balance, at one journal sequence. Immutable. */
record Liabilities(long sequence, SortedMap<String, SumTree> trees) {
    static final Liabilities NONE = new Liabilities(-1, new TreeMap<>());

    List<Statement.Liability> roots() {
        return trees.entrySet().stream()
                .map(tree -> new Statement.Liability(
                        tree.getKey(), tree.getValue().total(), tree.getValue().root()))
                .toList();
    }
}
