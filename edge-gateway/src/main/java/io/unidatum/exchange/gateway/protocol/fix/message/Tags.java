package io.unidatum.exchange.gateway.protocol.fix.message;

/** Tags that are not part of FIX 4.4. They must match the dictionaries. */
public final class Tags {
    /** Validity of a request after its SendingTime, in ms. */
    public static final int RECV_WINDOW = 25000;

    /** The order's self-trade prevention mode. */
    public static final int SELF_TRADE_PREVENTION = 25001;

    /** Restricts a cancel by order status: 1 = only if unfilled, 2 = only if partially filled. */
    public static final int CANCEL_RESTRICTIONS = 25002;

    /** Distance of a trailing stop, basis points. */
    public static final int TRAILING_BIPS = 25009;

    /** The repeating group that defines how an order reacts to other orders of its list. */
    public static final int LIST_INSTRUCTIONS = 25010;

    /** The event on the other order that fires a list instruction. */
    public static final int LIST_TRIGGER = 25011;

    /** The zero-based index of the order that fires a list instruction. */
    public static final int LIST_TRIGGER_INDEX = 25012;

    /** The action applied to this order when a list instruction fires. */
    public static final int LIST_ACTION = 25013;

    /** The client's id of a list of orders. */
    public static final int CLIENT_LIST_ID = 25014;

    /** The client's id of the list that a request refers to. */
    public static final int ORIGINAL_CLIENT_LIST_ID = 25015;

    public static final int ERROR_CODE = 25016;

    /** Quote asset traded so far. */
    public static final int CUM_QUOTE_QTY = 25017;

    /** The time at which the order was accepted. */
    public static final int ORDER_CREATION_TIME = 25018;

    /** Present in every Logon from clients that use the common spot exchange dictionary. */
    public static final int MESSAGE_HANDLING = 25035;

    /** Identifies the gateway in a Logon response. */
    public static final int GATEWAY_UUID = 25037;

    /** Logon flag that cancels the session's orders when its connection is lost. */
    public static final int CANCEL_ON_DISCONNECT = 25101;

    /** Logon field with the time allowed for reconnecting before orders are cancelled, in ms. */
    public static final int GRACE_PERIOD = 25102;

    public static final int REJECT_IF_TRIGGERED = 25103;
    public static final int PERSISTENT = 25104;
    public static final int KEEP_ON_DISCONNECT = 25105;

    /** Trigger price of a conditional order. */
    public static final int TRIGGER_PRICE = 1102;

    /** The trigger direction: U if the last price must rise to the trigger price, D if it must fall to it. */
    public static final int TRIGGER_DIRECTION = 1109;

    /** The type of dependency between the orders of a list. */
    public static final int CONTINGENCY_TYPE = 1385;

    public static final int TRADE_ID = 1003;

    /** Y if the order was the taker. */
    public static final int AGGRESSOR = 1057;

    /** Logon repeating group with the API keys of additional accounts to follow. */
    public static final int FURTHER_KEYS = 25201;

    /** An additional API key, in the format of Username (553). */
    public static final int FURTHER_KEY = 25202;

    /** The additional key's signature of the Logon, computed as for RawData (96). */
    public static final int FURTHER_SIGNATURE = 25203;

    /** Logon flag that enables funding reports. */
    public static final int FUNDING_EVENTS = 25204;

    /** Logon flag that includes the sub-accounts of each key's account. */
    public static final int SUB_ACCOUNTS = 25210;

    /** MsgType (35) of a deposit, withdrawal or transfer report. */
    public static final String FUNDING_REPORT = "UFR";

    /**
     * The type of funding event: 1 = deposit, 2 = withdrawal requested, 3 = withdrawal paid, 4 = withdrawal failed, 5 =
     * transfer out, 6 = transfer in.
     */
    public static final int FUNDING_TYPE = 25205;

    /** The id of the deposit, withdrawal or transfer. */
    public static final int FUNDING_ID = 25206;

    /** The amount deposited, withdrawn or transferred. */
    public static final int FUNDING_AMOUNT = 25207;

    /** The withdrawal fee, charged in addition to the amount. */
    public static final int FUNDING_FEE = 25208;

    /** The on-chain transaction id of a paid withdrawal. */
    public static final int CHAIN_TRANSACTION = 25209;

    private Tags() {}
}
