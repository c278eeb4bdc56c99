package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoRelatedSym;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;

/**
 * A parsed MarketDataRequest. Immutable.
 *
 * @param id the client's MDReqID.
 * @param type a {@link SubscriptionRequestType} value.
 * @param depth levels per side; 1 for the top of the book.
 * @param instruments empty when unsubscribing.
 */
record MarketRequest(
        String id,
        char type,
        int depth,
        boolean hasBids,
        boolean hasAsks,
        boolean hasTrades,
        List<InstrumentInfo> instruments) {
    /** Maximum depth that the feed provides. */
    static final int MAX_DEPTH = 1_000;

    /**
     * Maximum depth accepted in a request, for compatibility with existing clients. At most {@link #MAX_DEPTH} levels
     * are sent.
     */
    private static final int MAX_REQUESTED_DEPTH = 5_000;

    private static final int MAX_ID_LENGTH = 64;

    /** Requests are rounded up to these depths, because each distinct depth costs one comparison per update. */
    private static final int[] DEPTHS = {1, 5, 10, 20, 50, 100, 200, 500, MAX_DEPTH};

    static MarketRequest parse(final Message message, final InstrumentDirectory known)
            throws FieldNotFound, IncorrectTagValue, RequestRejected {
        final String id = message.getString(MDReqID.FIELD);
        if (id.length() > MAX_ID_LENGTH) {
            throw new IncorrectTagValue(MDReqID.FIELD, id, "can have at most " + MAX_ID_LENGTH + " characters");
        }
        final char type = message.getChar(SubscriptionRequestType.FIELD);
        if (type == SubscriptionRequestType.DISABLE_PREVIOUS_SNAPSHOT_UPDATE_REQUEST) {
            return new MarketRequest(id, type, 0, false, false, false, List.of());
        }
        if (type != SubscriptionRequestType.SNAPSHOT && type != SubscriptionRequestType.SNAPSHOT_UPDATES) {
            throw new RequestRejected(
                    MDReqRejReason.UNSUPPORTED_SUBSCRIPTIONREQUESTTYPE,
                    "SubscriptionRequestType (263) must be 0, 1 or 2");
        }
        if (type == SubscriptionRequestType.SNAPSHOT_UPDATES
                && message.isSetField(MDUpdateType.FIELD)
                && message.getInt(MDUpdateType.FIELD) != MDUpdateType.INCREMENTAL_REFRESH) {
            throw new RequestRejected(
                    MDReqRejReason.UNSUPPORTED_MDUPDATETYPE, "MDUpdateType (265) must be 1: changes are incremental");
        }
        final String types = types(message);
        return new MarketRequest(
                id,
                type,
                depth(message),
                types.indexOf(MDEntryType.BID) >= 0,
                types.indexOf(MDEntryType.OFFER) >= 0,
                types.indexOf(MDEntryType.TRADE) >= 0,
                instruments(message, known));
    }

    boolean hasBook() {
        return hasBids || hasAsks;
    }

    private static int depth(final Message message) throws FieldNotFound, RequestRejected {
        final int requested = message.isSetField(MarketDepth.FIELD) ? message.getInt(MarketDepth.FIELD) : 0;
        if (requested < 0 || requested > MAX_REQUESTED_DEPTH) {
            throw new RequestRejected(
                    MDReqRejReason.UNSUPPORTED_MARKETDEPTH,
                    "MarketDepth (264) must be 0 for the whole book, 1 for the best price, or up to "
                            + MAX_REQUESTED_DEPTH);
        }
        for (final int depth : DEPTHS) {
            if (requested > 0 && depth >= requested) {
                return depth;
            }
        }
        return MAX_DEPTH;
    }

    private static String types(final Message message) throws FieldNotFound, RequestRejected {
        final StringBuilder types = new StringBuilder();
        for (final Group group : message.getGroups(NoMDEntryTypes.FIELD)) {
            final char type = group.getChar(MDEntryType.FIELD);
            if (type != MDEntryType.BID && type != MDEntryType.OFFER && type != MDEntryType.TRADE) {
                throw new RequestRejected(
                        MDReqRejReason.UNSUPPORTED_MDENTRYTYPE,
                        "MDEntryType (269) must be 0 for bids, 1 for offers or 2 for trades");
            }
            types.append(type);
        }
        if (types.isEmpty()) {
            throw new RequestRejected(
                    MDReqRejReason.UNSUPPORTED_MDENTRYTYPE, "NoMDEntryTypes (267): needs an entry type");
        }
        return types.toString();
    }

    private static List<InstrumentInfo> instruments(final Message message, final InstrumentDirectory known)
            throws FieldNotFound, RequestRejected {
        final List<InstrumentInfo> found = new ArrayList<>();
        for (final Group group : message.getGroups(NoRelatedSym.FIELD)) {
            final String symbol = group.getString(Symbol.FIELD);
            final InstrumentInfo instrument = known.find(symbol);
            if (instrument == null) {
                final String cause = Objects.requireNonNullElse(
                        known.ambiguity(symbol),
                        "there is no " + KnownNames.shown(symbol) + "; a SecurityListRequest lists all symbols");
                throw new RequestRejected(MDReqRejReason.UNKNOWN_SYMBOL, "Symbol (55): " + cause);
            }
            if (!found.contains(instrument)) {
                found.add(instrument);
            }
        }
        if (found.isEmpty()) {
            throw new RequestRejected(MDReqRejReason.UNKNOWN_SYMBOL, "NoRelatedSym (146): needs a symbol");
        }
        return found;
    }
}
