package io.unidatum.exchange.gateway.fix.message;

/** Fields beyond FIX 4.4. The dictionaries have the same numbers. */
public final class Tags {
    /** How long a request is good for after its SendingTime, ms. */
    public static final int RECV_WINDOW = 25000;

    /** What happens when an order would trade with one of its own account. */
    public static final int SELF_TRADE_PREVENTION = 25001;

    /** 1: an order is to be cancelled only if nothing of it has traded; 2: only if some has. */
    public static final int CANCEL_RESTRICTIONS = 25002;

    /** Distance of a trailing stop, basis points. */
    public static final int TRAILING_BIPS = 25009;

    /** In an order of a list: what happens to it when something happens to another one of the list. */
    public static final int LIST_INSTRUCTIONS = 25010;

    /** What has to happen to the other order. */
    public static final int LIST_TRIGGER = 25011;

    /** Which one that is, counted from 0. */
    public static final int LIST_TRIGGER_INDEX = 25012;

    /** What then happens to this order. */
    public static final int LIST_ACTION = 25013;

    /** The client's id of a list of orders. */
    public static final int CLIENT_LIST_ID = 25014;

    /** The client's id of the list that is meant. */
    public static final int ORIGINAL_CLIENT_LIST_ID = 25015;

    public static final int ERROR_CODE = 25016;

    /** Quote asset traded so far. */
    public static final int CUM_QUOTE_QTY = 25017;

    /** When the order was accepted. */
    public static final int ORDER_CREATION_TIME = 25018;

    /** In each log-on of a client that has the most common dictionary of spot exchanges. */
    public static final int MESSAGE_HANDLING = 25035;

    /** Names the gateway that answers a log-on. */
    public static final int GATEWAY_UUID = 25037;

    /** In a log-on, Y: the session's orders are cancelled when its connection is lost. */
    public static final int CANCEL_ON_DISCONNECT = 25101;

    /** In a log-on: how long the client has to come back before that, ms. */
    public static final int GRACE_PERIOD = 25102;

    public static final int REJECT_IF_TRIGGERED = 25103;
    public static final int PERSISTENT = 25104;
    public static final int KEEP_ON_DISCONNECT = 25105;

    /** Trigger price of an order that waits. */
    public static final int TRIGGER_PRICE = 1102;

    /** U: triggered when the last price has risen to the trigger price; D: fallen. */
    public static final int TRIGGER_DIRECTION = 1109;

    /** How the orders of a list depend on each other. */
    public static final int CONTINGENCY_TYPE = 1385;

    public static final int TRADE_ID = 1003;

    /** Y: the order met one that was there. */
    public static final int AGGRESSOR = 1057;

    /** In a log-on: how many accounts are followed beside that of the session's own key. */
    public static final int FURTHER_KEYS = 25201;

    /** An API key of such an account, as Username (553) is one. */
    public static final int FURTHER_KEY = 25202;

    /** Its signature, as RawData (96) is one: of the same text, under this key's secret. */
    public static final int FURTHER_SIGNATURE = 25203;

    /** In a log-on, Y: deposits and withdrawals are told of, too. */
    public static final int FUNDING_EVENTS = 25204;

    /** In a log-on, Y: the sub-accounts of each key's account are followed, too. */
    public static final int SUB_ACCOUNTS = 25210;

    /** MsgType (35) of a deposit or a withdrawal. */
    public static final String FUNDING_REPORT = "UFR";

    /** 1 deposit, 2 withdrawal asked for, 3 paid, 4 failed, 5 transfer out, 6 transfer in. */
    public static final int FUNDING_TYPE = 25205;

    /** Of the deposit, withdrawal or transfer. */
    public static final int FUNDING_ID = 25206;

    /** What came or left. */
    public static final int FUNDING_AMOUNT = 25207;

    /** What a withdrawal costs beside that. */
    public static final int FUNDING_FEE = 25208;

    /** On the chain, of a withdrawal that was paid. */
    public static final int CHAIN_TRANSACTION = 25209;

    private Tags() {}
}
