package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The table of the fields that cannot change what a request does: either they only describe it, or their value asks
 * for what the exchange does anyway. Any other field must be in the port's dictionary and be obeyed, or it is refused.
 * The manual lists the same fields. Immutable.
 */
final class DescriptiveFields {
    private static final String REQUESTS = "D E F G XAK q H AF V x e j";
    private static final String ALL = "0 1 2 3 4 5 A " + REQUESTS;
    private static final String ANY = "(?s).*";

    /** The values that have no effect, by MsgType and tag. */
    private static final Map<String, Map<Integer, Pattern>> VALUES = new HashMap<>();

    static {
        add(ALL, ANY, """
                SenderSubID SenderLocationID TargetSubID TargetLocationID
                OnBehalfOfCompID OnBehalfOfSubID OnBehalfOfLocationID DeliverToCompID DeliverToSubID DeliverToLocationID
                NoHops HopCompID HopSendingTime HopRefID LastMsgSeqNumProcessed MessageEncoding
                XmlDataLen XmlData SignatureLength Signature EncodedTextLen EncodedText""");
        // The session reads the Text of a Reject and of a Logout.
        add("0 1 2 4 A", ANY, "Text");
        add("A", ANY, "MaxMessageSize NoMsgTypes RefMsgType MsgDirection");
        add("A", "N", "TestMessageIndicator");

        add(REQUESTS, ANY, """
                Text SecondaryClOrdID ClOrdLinkID IOIID ComplianceID RegistID Designation ListSeqNo
                TransactTime OrigOrdModTime TradeDate TradeOriginationDate PrevClosePx""");
        add(REQUESTS, ANY, """
                NoPartyIDs PartyID PartyIDSource PartyRole NoPartySubIDs PartySubID PartySubIDType
                AcctIDSource AccountType OrderCapacity OrderRestrictions CustOrderCapacity SolicitedFlag
                CancellationRights MoneyLaunderingStatus""");
        add(REQUESTS, ANY, """
                HandlInst ExDestination PositionEffect CoveredOrUncovered DayBookingInst BookingUnit GTBookingInst
                Commission CommType CommCurrency FundRenewWaiv ClearingFeeIndicator""");
        add(REQUESTS, ANY, """
                SecurityID SecurityIDSource NoSecurityAltID SecurityAltID SecurityAltIDSource
                Product CFICode SecuritySubType SecurityExchange SecurityDesc EncodedSecurityDescLen EncodedSecurityDesc
                Issuer EncodedIssuerLen EncodedIssuer""");

        // Spot markets have many names, so only the derivatives are listed.
        add(REQUESTS, "(?!FUT|OPT|OOF|MLEG|FORWARD|PERP|FX(FWD|NDF|SWAP)).*", "SecurityType");
        // The standard's own strategies are below 1000, and would spread an order over time.
        add(REQUESTS, "[1-9][0-9]{3,}", "TargetStrategy");
        add(REQUESTS, "0+(\\.0*)?", "MinQty");
        add(REQUESTS, "0", "QtyType BookingType ProcessCode SettlInstMode");
        add(REQUESTS, "0|1", "SettlType");
        add(REQUESTS, "1", "CashMargin ListExecInstType");
        add(REQUESTS, "2", "PriceType");
        add(REQUESTS, "3", "BidType");
        add(REQUESTS, "N", "LocateReqd ForexReq MDImplicitDelete");
        add(REQUESTS, "Y", "LastFragment");

        // There is one trading session. In an order, these fields would ask for a part of it, such as an auction.
        add("H AF V x e", ANY, "NoTradingSessions TradingSessionID TradingSessionSubID");
        add("V", ANY, "Scope");
        add("x", "0", "SubscriptionRequestType");
        add("H e", ANY, "Currency");
        add("F", ANY, "Side OrderQty");
        // A replace that would trigger a stop is always refused, whatever RejectIfTriggered (25103) says.
        add("G XAK", ANY, "ListID 7940 25103");
        // The placeholders that stand in for a required field.
        add("F G H", "NONE", "OrderID");
        add("F q", "\\[N/A]", "Symbol");
    }

    private DescriptiveFields() {}

    /** Returns the values without effect of a message type's fields, by tag. */
    static Map<Integer, Pattern> of(final String type) {
        return VALUES.getOrDefault(type, Map.of());
    }

    /** A field is given by its standard name, or else by its tag. */
    private static void add(final String types, final String values, final String fields) {
        final Pattern pattern = Pattern.compile(values);
        for (final String field : fields.split("\\s+")) {
            final int tag =
                    Character.isDigit(field.charAt(0)) ? Integer.parseInt(field) : StandardFields.FIX44.tag(field);
            for (final String type : types.split(" ")) {
                VALUES.computeIfAbsent(type, key -> new HashMap<>()).put(tag, pattern);
            }
        }
    }
}
