package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.network.proof.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A signed statement with its liability trees and reserves, and their JSON representations. Immutable. */
record Edition(
        long number,
        String statement,
        String signature,
        Liabilities liabilities,
        List<Map<String, Object>> reserves,
        List<String> unreachable) {

    /** Returns the JSON fields that are stored for every statement. */
    static Map<String, Object> signed(final long number, final String statement, final String signature) {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("number", number);
        json.put("statement", statement);
        json.put("signature", signature);
        return json;
    }

    Map<String, Object> forPublic() {
        final Map<String, Object> json = signed(number, statement, signature);
        json.put("reserves_message", Statement.reservesMessage(statement));
        json.put("reserves", reserves);
        json.put("unreachable_networks", unreachable);
        return json;
    }

    Map<String, Object> forAccount(final long account) {
        final List<Map<String, Object>> assets = new ArrayList<>();
        liabilities.trees().forEach((asset, tree) -> {
            final List<SumTree.Leaf> leaves = tree.leaves(account);
            if (!leaves.isEmpty()) {
                assets.add(Map.of("asset", asset, "leaves", leaves));
            }
        });
        final Map<String, Object> json = signed(number, statement, signature);
        json.put("account", Long.toString(account));
        json.put("assets", assets);
        return json;
    }
}
