package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the {@code symbols} message, which tells every client of new markets and of changed listings and terms. A
 * change of status alone is left to the market's channels, because any trader can cause one. Not thread safe.
 */
final class SymbolChanges {
    private List<InstrumentInfo> known = List.of();

    /** Returns the message for what has changed since the last call, or null if there is nothing to tell. */
    String next(final List<InstrumentInfo> withDelisted) {
        if (withDelisted == known) {
            return null;
        }
        final Map<Integer, InstrumentInfo> before =
                known.stream().collect(Collectors.toMap(InstrumentInfo::instrumentId, market -> market));
        known = withDelisted;
        final List<InstrumentInfo> changed = withDelisted.stream()
                .filter(market -> isChanged(before.get(market.instrumentId()), market))
                .toList();
        if (changed.isEmpty()) {
            return null;
        }
        final ObjectNode json = Json.object().put("type", "symbols");
        final ArrayNode symbols = json.putArray("symbols");
        withDelisted.stream().filter(market -> !market.isDelisted()).forEach(market -> symbols.add(market.symbol()));
        // After a start, every market looks new to the gateway. Do not send the whole list to all its waiting clients.
        json.set("changed", before.isEmpty() ? Json.array() : Json.array(changed, InstrumentInfo::toJson));
        return Json.text(json);
    }

    private static boolean isChanged(final InstrumentInfo before, final InstrumentInfo now) {
        return before == null || !before.hasSameTermsAs(now);
    }
}
