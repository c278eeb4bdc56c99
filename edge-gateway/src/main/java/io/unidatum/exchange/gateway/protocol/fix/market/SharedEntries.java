package io.unidatum.exchange.gateway.protocol.fix.market;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import quickfix.Message;
import quickfix.field.CheckSum;
import quickfix.field.MDReqID;
import quickfix.field.NoMDEntries;
import quickfix.fix44.MarketDataIncrementalRefresh;

/**
 * Encodes the entries of an incremental refresh once for all subscribers that receive them in turn. Only the request
 * id, the header and the checksum differ between their messages. Confined to the hub's event loop.
 */
final class SharedEntries {
    /** Subscribers of one update differ in their sides and in the update that they had last, so variants are few. */
    private static final int MAX_VARIANTS = 16;

    private static final String SOH = "\u0001";
    private static final String GROUP_START = SOH + NoMDEntries.FIELD + "=";
    private static final String TRAILER_START = SOH + CheckSum.FIELD + "=";

    private final Map<Object, String> encoded = new HashMap<>();

    /**
     * Returns a refresh for one subscriber.
     *
     * @param key determines the entries; it is compared with {@code equals}.
     * @param entries adds at least one entry to a message.
     */
    Message refresh(final String requestId, final Object key, final Consumer<Message> entries) {
        if (encoded.size() == MAX_VARIANTS && !encoded.containsKey(key)) {
            encoded.clear();
        }
        final Message message = new MarketDataIncrementalRefresh();
        message.setString(MDReqID.FIELD, requestId);
        // QuickFIX/J writes a field's value as it is, so the group's count can carry the encoded entries behind it.
        message.setString(NoMDEntries.FIELD, encoded.computeIfAbsent(key, absent -> encode(entries)));
        return message;
    }

    private static String encode(final Consumer<Message> entries) {
        final Message message = new MarketDataIncrementalRefresh();
        entries.accept(message);
        final String text = message.toString();
        return text.substring(text.indexOf(GROUP_START) + GROUP_START.length(), text.lastIndexOf(TRAILER_START));
    }
}
