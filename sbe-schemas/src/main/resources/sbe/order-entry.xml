<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Order entry: commands in, one outcome back for each. Schema id 1, little-endian.

  A sender gives every command a fresh random 128-bit request id. The first time the cluster sees an id, it carries the
  command out and remembers the outcome at least until validUntil. The same id with the same content gives the same outcome
  again (flag replayed), never a second effect; the same id with other content is REQUEST_ID_REUSED. So after a time-out or
  a failover: send the same bytes again. Outcomes for want of authority, for rate and for expiry are not remembered.

  Every command but MassQuote, NewOrderList, ReplaceOrder, TestOrder and Batch is a fixed block. Fields are only ever added
  at the end of a block; a shorter block of an older version is accepted, what it lacks being as if it were not given.

  Once encoding version 4 is switched on, whatever makes money or changes rules proves who sent it (the class CommandProof
  says which templates do): behind the block stand 64 bytes more, the Ed25519 signature by the session's key of the text
  "io.unidatum.exchange command v1", a line feed and the whole message. Without it the answer is NOT_PROVEN, and nothing has
  happened. Under earlier encoding versions nothing may stand there.

  Schema version 1 needs encoding version 2 to be switched on (SetEncodingVersion): until then its commands, order types,
  times in force, flags and fields are UNSUPPORTED. Schema version 2 needs encoding version 3 in the same way, schema
  version 4 encoding version 5, schema version 5 encoding version 7, schema version 6 encoding version 8, schema version 7
  encoding version 9, schema version 8 encoding version 10, and schema version 9 encoding version 11.

  Schema version 10 needs encoding version 12. Until then its commands are UNSUPPORTED, but the fields that it adds to older
  commands are ignored, because older nodes ignore them. A sender that depends on such a field checks the version first.
  Schema version 11 needs encoding version 14.

  From encoding version 12 on, a command that arrives after validUntil still gets a remembered outcome, and a gateway's cancel,
  mass cancel, empty mass quote or kill switch is still executed. Gateways may put a request's time and window into validUntil
  (see the class ValidUntil).

  From encoding version 11 on, a sender may number its commands instead: see OpenSender. The request id of a numbered
  command is its sender's epoch (high) and its number (low).
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.unidatum.exchange.sbe.order" id="1" version="11" semanticVersion="1.11"
                   description="Order entry" byteOrder="littleEndian" headerType="messageHeader">
    <xi:include href="common-types.xml"/>
    <types>
        <enum name="RejectReason" encodingType="uint16" description="Why a command had no effect. Codes are stable.">
            <validValue name="NONE" description="Not rejected">0</validValue>
            <!-- 1 to 99: the message itself -->
            <validValue name="MALFORMED" description="Too short, unknown template or schema, or a field out of its type's range">1</validValue>
            <validValue name="UNKNOWN_ENUM_VALUE" description="An enumeration holds a value that this version does not know">2</validValue>
            <validValue name="UNSUPPORTED" description="A reserved order type, time in force or flag">3</validValue>
            <validValue name="EXPIRED_COMMAND" description="Arrived after its deadline and was not executed; not remembered">4</validValue>
            <validValue name="VALID_UNTIL_TOO_FAR" description="validUntil is more than 30 s ahead of cluster time; not remembered">5</validValue>
            <validValue name="REQUEST_ID_REUSED" description="This request id was used before with other content">6</validValue>
            <validValue name="NOT_AUTHORISED" description="The session's key has no role that may send this; not remembered">7</validValue>
            <validValue name="RATE_LIMITED" description="The account's orders per second are used up; not remembered">8</validValue>
            <validValue name="OVERLOADED" description="A limit of the exchange's memory is reached; not remembered">9</validValue>
            <validValue name="NOT_INITIALISED" description="The genesis command has not been given yet; not remembered">10</validValue>
            <validValue name="ALREADY_INITIALISED" description="The genesis command was given before">11</validValue>
            <validValue name="NOT_PROVEN" description="It needs its sender's signature, and has none or a wrong one; not remembered">12</validValue>
            <validValue name="PASSED_OVER" sinceVersion="9" description="A higher number of its sender arrived first, so it never takes effect">13</validValue>
            <validValue name="IN_DOUBT" sinceVersion="9" description="Its number is below the sender's window, or the epoch is unknown. This copy has no effect, but an earlier one may have had">14</validValue>
            <!-- 100 to 199: what the command names -->
            <validValue name="UNKNOWN_ACCOUNT">100</validValue>
            <validValue name="UNKNOWN_INSTRUMENT">101</validValue>
            <validValue name="UNKNOWN_ASSET">102</validValue>
            <validValue name="UNKNOWN_ORDER" description="No open order with this id belongs to the account">103</validValue>
            <validValue name="UNKNOWN_FEE_TIER">104</validValue>
            <validValue name="ALREADY_EXISTS" description="An asset, instrument, account or name with this id is there already">105</validValue>
            <validValue name="DUPLICATE_CLIENT_ORDER_ID" description="The account has an open order with this client order id">106</validValue>
            <validValue name="DUPLICATE_DEPOSIT" description="This deposit id was credited before">107</validValue>
            <validValue name="UNKNOWN_WITHDRAWAL" description="No open withdrawal with this id belongs to the account">108</validValue>
            <validValue name="UNKNOWN_CONSUMER" description="No consumer of the journal is registered under this name">109</validValue>
            <validValue name="UNKNOWN_API_KEY" description="The account has no API key with this id">110</validValue>
            <validValue name="UNKNOWN_SUB_ACCOUNT" description="No account of the firm has this id">111</validValue>
            <validValue name="CANCEL_RESTRICTED" description="The order to be replaced does not have the required status">112</validValue>
            <validValue name="DEPOSIT_NOT_CHECKED" sinceVersion="8" description="checkedSequence does not cover the deposit ids that only the ledger has, or scale is not the asset's; not remembered">113</validValue>
            <!-- 200 to 299: an order's values -->
            <validValue name="INVALID_PRICE" description="Missing, not positive, or given where there must be none">200</validValue>
            <validValue name="PRICE_NOT_ON_TICK" description="Not a multiple of the instrument's tick">201</validValue>
            <validValue name="INVALID_QUANTITY" description="Not positive">202</validValue>
            <validValue name="QUANTITY_NOT_ON_LOT" description="Not a multiple of the instrument's lot">203</validValue>
            <validValue name="QUANTITY_TOO_LARGE" description="Above the instrument's largest order">204</validValue>
            <validValue name="NOTIONAL_OVERFLOW" description="Price times quantity, fees included, exceeds 64 bits">205</validValue>
            <validValue name="INVALID_CLIENT_ORDER_ID" description="A character outside printable ASCII, or after padding">206</validValue>
            <validValue name="NO_LIQUIDITY" description="Market order against a side that is empty, or more than one protection band from the reference price: use a limit order">207</validValue>
            <validValue name="QUANTITY_BELOW_FILLED" description="Amended quantity is not above what has been filled">208</validValue>
            <validValue name="NOTHING_TO_AMEND" description="Price and quantity are as they were">209</validValue>
            <validValue name="INVALID_STOP_PRICE" description="Missing, not positive, not on a tick, or given where there must be none">210</validValue>
            <validValue name="INVALID_DISPLAY_QUANTITY" description="Not a multiple of the lot, not below the quantity, or the order cannot rest">211</validValue>
            <validValue name="INVALID_EXPIRE_TIME" description="Not after now, or given without good till date">212</validValue>
            <validValue name="INVALID_QUOTE_AMOUNT" description="Given with a quantity, for anything but a market buy, or too small for one lot">213</validValue>
            <validValue name="INVALID_TRAILING_OFFSET" description="Amount or rate missing, both given, out of range, or given where there must be none">214</validValue>
            <validValue name="INVALID_OCO" description="The two prices are on the wrong sides of each other">215</validValue>
            <validValue name="POST_ONLY_WOULD_TAKE" description="It would trade at once">216</validValue>
            <validValue name="NO_LAST_PRICE" description="Nothing has traded yet that a trailing stop could follow">217</validValue>
            <validValue name="INVALID_QUOTE" description="A mass quote with two levels at one price, crossing itself, or too many levels">218</validValue>
            <validValue name="INVALID_ADDRESS" description="Empty, or a character that is not a letter or a digit">219</validValue>
            <validValue name="ORDER_TOO_SMALL" description="Worth less than the instrument's minimum order value">220</validValue>
            <validValue name="WOULD_TRIGGER" description="rejectIfTriggered, and the last price has reached the stop price">221</validValue>
            <validValue name="INVALID_EXIT" description="Not of the other side than its entry, or on the wrong side of the entry's price">222</validValue>
            <validValue name="TOO_MANY_DECIMALS" sinceVersion="10" description="A withdrawal, or an operator's deposit, has more decimals than its asset">223</validValue>
            <!-- 300 to 399: account and risk -->
            <validValue name="INSUFFICIENT_BALANCE" description="Available balance does not cover the worst case, fees included">300</validValue>
            <validValue name="ACCOUNT_BLOCKED">301</validValue>
            <validValue name="TOO_MANY_OPEN_ORDERS">302</validValue>
            <validValue name="INSTRUMENT_HALTED">303</validValue>
            <validValue name="BALANCE_OVERFLOW" description="The balance would exceed 64 bits">304</validValue>
            <validValue name="RESERVED_ACCOUNT" description="Accounts below 1000 belong to the exchange">305</validValue>
            <validValue name="NO_POSITION_TO_REDUCE" description="Reduce-only without an opposite position">306</validValue>
            <validValue name="ACCOUNT_QUANTITY_LIMIT" description="Above the account's largest order">307</validValue>
            <validValue name="ACCOUNT_NOTIONAL_LIMIT" description="Above the account's largest order by quote amount">308</validValue>
            <validValue name="POSITION_LIMIT" description="If all its open orders of this side traded, the position would exceed its limit">309</validValue>
            <validValue name="INSTRUMENT_POST_ONLY" description="Only post-only orders are accepted now">310</validValue>
            <validValue name="INSTRUMENT_CANCEL_ONLY">311</validValue>
            <validValue name="INSTRUMENT_IN_AUCTION" description="Only orders that rest are accepted now">312</validValue>
            <validValue name="UNKNOWN_CONNECTION" description="Not open, or superseded by another session">313</validValue>
            <validValue name="TOO_MANY_CONNECTIONS">314</validValue>
            <validValue name="TOO_MANY_TRAILING_STOPS" description="The instrument's limit is reached">315</validValue>
            <validValue name="ORDER_ENTRY_SUSPENDED" description="The nodes have little room left for the journal: cancels only; not remembered">316</validValue>
            <validValue name="WITHDRAWALS_DISABLED" description="Of this asset, by the operator">317</validValue>
            <validValue name="WITHDRAWAL_TOO_SMALL" description="Below the asset's smallest withdrawal">318</validValue>
            <validValue name="WITHDRAWAL_LIMIT" description="Above what the account may withdraw of this asset in a UTC day">319</validValue>
            <validValue name="WITHDRAWAL_FEE_TOO_HIGH" description="The fee is above the most that the request allows">320</validValue>
            <validValue name="TOO_MANY_WITHDRAWALS" description="The account has as many open withdrawals as it may">321</validValue>
            <validValue name="SPENDING_LIMIT" description="More than the API key may still spend of this asset">322</validValue>
            <validValue name="MASTER_ACCOUNT_ONLY" description="A sub-account cannot do or have this">323</validValue>
            <validValue name="TOO_MANY_SUB_ACCOUNTS">324</validValue>
            <validValue name="MAKER_PROTECTION" description="The account's quotes in this instrument are frozen">325</validValue>
            <validValue name="BOOK_SIDE_FULL" sinceVersion="10" description="This side of the order book has no room for so large a quantity from this firm">326</validValue>
            <!-- 400 to 499: administration -->
            <validValue name="INVALID_NAME">400</validValue>
            <validValue name="INVALID_TICK_OR_LOT" description="Tick times lot is not a whole number of quote base units">401</validValue>
            <validValue name="INVALID_RATE" description="A fee rate beyond 100000 parts per million, or a negative taker rate">402</validValue>
            <validValue name="INVALID_AMOUNT">403</validValue>
            <validValue name="INVALID_LIMIT">404</validValue>
            <validValue name="LAST_OPERATOR" description="The last enabled operator key cannot be taken away">405</validValue>
            <validValue name="UNSUPPORTED_VERSION">406</validValue>
            <validValue name="BOOK_CROSSED" description="An interrupted auction has crossed the book: open it by an auction">407</validValue>
            <validValue name="INVALID_DURATION" description="Negative or too long">408</validValue>
            <validValue name="INVALID_POSITION" description="Ahead of the journal, or below what is kept of it">409</validValue>
            <validValue name="TOO_MANY_CONSUMERS">410</validValue>
            <validValue name="AMBIGUOUS_NAME" sinceVersion="10" description="A command or protocol could take the name for something else">411</validValue>
            <validValue name="NOT_LISTED" sinceVersion="10" description="The instrument is announced or delisted, so only SetListing changes its status">412</validValue>
            <validValue name="ALREADY_LISTED" sinceVersion="10" description="An instrument that has opened cannot be announced">413</validValue>
            <validValue name="INVALID_OPEN_TIME" sinceVersion="10" description="Not within the next 366 days, or given without an announcement">414</validValue>
            <validValue name="BOOK_TOO_LARGE" sinceVersion="10" description="The instrument has too many open orders for a change of tick or lot">415</validValue>
            <validValue name="INVALID_ASSET_UNITS" sinceVersion="10" description="More than 8 decimals, or a scale other than 1, 1000 and 1000000">416</validValue>
            <validValue name="ASSET_IN_USE" sinceVersion="10" description="The scale cannot change while any account has some of the asset or an order for it, or once it has traded">417</validValue>
            <validValue name="ACCOUNT_IN_USE" sinceVersion="10" description="The firm has open orders or withdrawals">418</validValue>
            <validValue name="ACCOUNT_NOT_CLOSED" sinceVersion="10" description="This is possible only for a closed account">419</validValue>
            <validValue name="API_KEY_REVOKED" sinceVersion="11" description="The key is revoked, or has a later generation">420</validValue>
            <!-- 500 to 599: the exchange has no room for more of something. Not remembered. The binary port reports these
                 as a session-level reject, which older clients can decode. -->
            <validValue name="ORDER_CAPACITY" sinceVersion="8">500</validValue>
            <validValue name="ACCOUNT_CAPACITY" sinceVersion="8">501</validValue>
            <validValue name="BALANCE_CAPACITY" sinceVersion="8">502</validValue>
            <validValue name="POSITION_CAPACITY" sinceVersion="8">503</validValue>
            <validValue name="API_KEY_CAPACITY" sinceVersion="8">504</validValue>
            <validValue name="SPENDING_LIMIT_CAPACITY" sinceVersion="8">505</validValue>
            <validValue name="CONNECTION_CAPACITY" sinceVersion="8">506</validValue>
            <validValue name="WITHDRAWAL_CAPACITY" sinceVersion="8">507</validValue>
        </enum>
        <enum name="QuoteResult" encodingType="uint8" description="What became of one level of a mass quote">
            <validValue name="PLACED" description="It is a new order">1</validValue>
            <validValue name="KEPT" description="The quote at its price stays, with the level's quantity">2</validValue>
            <validValue name="SKIPPED" description="It would have traded, and was not placed">3</validValue>
            <validValue name="REFUSED" description="It was not placed, for the reason in the field refusal">4</validValue>
        </enum>
    </types>

    <!-- 1 to 9: the cluster itself -->
    <sbe:message name="Genesis" id="1" description="The first command of a new cluster, once: names the first operator key.
        Accepted only from a session that authenticated with that very key. Creates the reserved accounts 1 (fees),
        2 (house) and 3 (clearing) and fee tier 0.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="operatorKey" id="2" type="hash256" description="Ed25519 public key of the first operator"/>
        <field name="clusterName" id="3" type="reasonText" description="Names this exchange; part of the state hash"/>
        <field name="makerRate" id="4" type="int32" description="Fee tier 0: maker rate, parts per million, 0 to 100000"/>
        <field name="takerRate" id="5" type="int32" description="Fee tier 0: taker rate, parts per million, 0 to 100000"/>
    </sbe:message>
    <sbe:message name="ClusterTimeQuery" id="2" description="Asks for the cluster's time; answered by ClusterTime.
        Changes nothing, is not remembered, needs no authority; validUntil is not looked at.">
        <field name="header" id="1" type="commandHeader"/>
    </sbe:message>

    <sbe:message name="BalancesQuery" id="3" sinceVersion="2" description="Asks for accounts' balances; answered by Balances, or
        by CommandOutcome with the reason. Changes nothing, is not remembered; validUntil is not looked at. Any role.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="cursor" id="2" type="uint64" description="0: from the beginning; else nextCursor of the answer before"/>
    </sbe:message>
    <sbe:message name="ReportJournalSpace" id="4" sinceVersion="2" description="A node's disk has become scarce or ample again;
        role node. While as many nodes as SetRetention says are scarce, what would open or enlarge an order, and withdrawals,
        are ORDER_ENTRY_SUSPENDED.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="memberId" id="2" type="uint8" description="0 to 15"/>
        <field name="state" id="3" type="SpaceState"/>
        <field name="freeBytes" id="4" type="int64" description="Still free below the node's limit; for the record"/>
    </sbe:message>
    <sbe:message name="OpenSender" id="5" sinceVersion="9" description="Starts an epoch in which a sender numbers its commands from
        1; the outcome's orderId is the epoch. The sender is header.account with header.actor or, for account 0, the session's
        key. Commands take effect in the order of their numbers, and the first outcome of a number is final. OVERLOADED if there
        is no room for another sender. Role gateway.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="window" id="2" type="uint32" description="The number of recent outcomes to keep for retries: 1 to 16,384 for
            an account, or to 65,536 for a key"/>
    </sbe:message>
    <sbe:message name="CommandGroup" id="6" sinceVersion="9" description="Consecutively numbered commands of the session's key,
        answered by one GroupOutcome. The block is followed by `count` packed commands (see the class MessagePacker). A command
        whose request id is zero is identified by its number alone. The request id of a marked command is the epoch and number
        of an account's sender. Any other request id is also looked up among the remembered requests. Role gateway.">
        <field name="epoch" id="1" type="int64"/>
        <field name="firstNumber" id="2" type="int64" description="From 1. Lower numbers that have not arrived are passed over"/>
        <field name="awaited" id="3" type="uint16" description="How many numbers before firstNumber may be sent again. The
            outcomes of earlier ones are discarded"/>
        <field name="count" id="4" type="uint16" description="1 to 256"/>
    </sbe:message>

    <!-- 10 to 29: trading; role gateway -->
    <sbe:message name="NewOrder" id="10">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="side" id="3" type="Side"/>
        <field name="orderType" id="4" type="OrderType"/>
        <field name="timeInForce" id="5" type="TimeInForce" description="A market order is always IOC"/>
        <field name="selfTradePrevention" id="6" type="SelfTradePrevention" description="Null, or from encoding version 11 on 0: the default"/>
        <field name="flags" id="7" type="OrderFlags"/>
        <field name="price" id="8" type="int64" description="Limit price, a multiple of the tick; 0 for a market order"/>
        <field name="quantity" id="9" type="int64" description="Base quantity, a multiple of the lot"/>
        <field name="clientOrderId" id="10" type="clientOrderId" description="Unique among the account's open orders"/>
        <field name="stopPrice" id="11" type="int64" description="Trigger price of stop and take-profit orders; 0 otherwise"/>
        <field name="displayQuantity" id="12" type="int64" description="Iceberg: shown at a time, a multiple of the lot; 0: all"/>
        <field name="expireTime" id="13" type="int64" description="GTD: cluster time (ns) at which it expires; 0 otherwise"/>
        <field name="quoteAmount" id="14" type="int64"
               description="Market buy: spend at most this, fees included, instead of a quantity (which is then 0)"/>
        <field name="trailingOffset" id="15" type="int64" sinceVersion="1" presence="optional"
               description="Trailing stop: distance as a price, a multiple of the tick; 0 or null: by rate"/>
        <field name="trailingRate" id="16" type="int32" sinceVersion="1" presence="optional"
               description="Trailing stop: distance in parts per million (100 is a basis point); 0 or null: by amount"/>
    </sbe:message>
    <sbe:message name="CancelOrder" id="11">
        <field name="header" id="1" type="commandHeader"/>
        <field name="orderId" id="2" type="uint64" description="0: by client order id"/>
        <field name="clientOrderId" id="3" type="clientOrderId" description="Looked at only when orderId is 0"/>
    </sbe:message>
    <sbe:message name="AmendOrder" id="12" description="A smaller quantity at the same price keeps the order's place in
        the queue. Anything else loses it: the order leaves the book, may trade at once, and rests again at the back, all in
        this one command. The order id stays.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="orderId" id="2" type="uint64" description="0: by client order id"/>
        <field name="clientOrderId" id="3" type="clientOrderId" description="Looked at only when orderId is 0"/>
        <field name="newPrice" id="4" type="int64" description="0: as it is"/>
        <field name="newQuantity" id="5" type="int64" description="New total quantity, filled part included; 0: as it is"/>
        <field name="newStopPrice" id="6" type="int64" sinceVersion="1" presence="optional"
               description="Of an order that waits for its trigger; 0 or null: as it is"/>
    </sbe:message>
    <sbe:message name="NewOco" id="13" sinceVersion="1" description="One cancels the other: a limit order and a stop order of
        the same side and quantity. The limit order gets the outcome's order id, the stop order the next one. Only the
        larger hold is taken. The first trade of the limit order cancels the stop order; the trigger of the stop order, or
        the cancel of either, cancels the other.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="side" id="3" type="Side"/>
        <field name="timeInForce" id="4" type="TimeInForce" description="Of both: GTC, GTD or DAY"/>
        <field name="selfTradePrevention" id="5" type="SelfTradePrevention" description="Of both, as in NewOrder"/>
        <field name="flags" id="6" type="OrderFlags" description="postOnly: of the limit order; reduceOnly, keepOnDisconnect: of both; rejectIfTriggered, persistent, shrinks: of the stop"/>
        <field name="quantity" id="7" type="int64"/>
        <field name="limitPrice" id="8" type="int64" description="Sell: above stopPrice; buy: below"/>
        <field name="stopPrice" id="9" type="int64"/>
        <field name="stopLimitPrice" id="10" type="int64" description="0: the stop order becomes a market order"/>
        <field name="expireTime" id="11" type="int64" description="GTD; 0 otherwise"/>
        <field name="clientOrderId" id="12" type="clientOrderId" description="Of the limit order"/>
        <field name="stopClientOrderId" id="13" type="clientOrderId" description="Of the stop order"/>
    </sbe:message>
    <sbe:message name="MassCancel" id="14" sinceVersion="1" description="Cancels the open orders of header.account that fit;
        an operator may give account 0 for every account's. Each makes an OrderCancelled event; the outcome covers no other event, so
        lastSequence - firstSequence + 1 orders were cancelled. From encoding version 11 on, if account 0 covers more than 20,000
        orders, the outcome has no events and its leavesQuantity is their number; they are cancelled in slices afterwards.
        A late one spares the orders that were accepted over 30 s after validUntil, and leavesQuantity is their number.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32" description="0: every instrument"/>
        <field name="side" id="3" type="Side" presence="optional" description="Null: both"/>
    </sbe:message>
    <sbe:message name="KillSwitch" id="15" sinceVersion="1" description="Blocks header.account and cancels all its open orders;
        role gateway or operator. Only an operator's SetAccount ends the block.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="reason" id="2" type="reasonText"/>
    </sbe:message>
    <sbe:message name="MassQuote" id="16" sinceVersion="1" description="Replaces all quotes that header.account has from its
        last mass quote in this instrument. All or nothing: it is checked whole before anything changes. A level at a price
        where the account has a quote of that side keeps its order, and its place if it does not grow. No levels: all quotes
        are cancelled.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="flags" id="3" type="OrderFlags" description="postOnly: reject it whole if any level would trade; reportLevels; skipCrossing"/>
        <field name="selfTradePrevention" id="4" type="SelfTradePrevention" description="Null, or from encoding version 11 on 0: the default"/>
        <group name="quotes" id="10" dimensionType="groupSizeEncoding" description="At most 64, in order of importance">
            <field name="price" id="11" type="int64"/>
            <field name="quantity" id="12" type="int64" description="Open quantity that it is to have"/>
            <field name="side" id="13" type="Side"/>
        </group>
    </sbe:message>
    <sbe:message name="Batch" id="17" sinceVersion="1" description="An envelope: behind this block stand `count` complete
        messages of the templates NewOrder, CancelOrder, AmendOrder, NewOco and, from encoding version 11 on, MassQuote.
        Together they have at most 16,384 bytes. They are
        carried out in their order, each exactly as if it had come alone, under its own request id and with its own
        CommandOutcome; the answer is these outcomes one behind the other. The envelope's own header is not remembered; it
        is what a MALFORMED envelope, of which nothing is carried out, is answered under.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="count" id="2" type="uint16" description="1 to 64"/>
    </sbe:message>
    <sbe:message name="SetConnection" id="18" sinceVersion="1" description="Cancel-on-disconnect: orders of header.account sent
        under header.connectionId while that is open are cancelled when it is closed, or lost for longer than its grace
        period. Role gateway.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="sessionId" id="2" type="uint64" description="Who holds the connection: OPEN supersedes the one before,
            LOST and CLOSED by any other are UNKNOWN_CONNECTION"/>
        <field name="gracePeriodNs" id="3" type="int64" description="With OPEN: 0 to 300 s"/>
        <field name="state" id="4" type="ConnectionState"/>
    </sbe:message>
    <sbe:message name="SetDeadManTimer" id="19" sinceVersion="1" description="Cancels all open orders of header.account when it
        runs out; each command starts it anew.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="timeoutNs" id="2" type="int64" description="1 s to 1 day; 0 switches it off"/>
    </sbe:message>

    <sbe:message name="RequestWithdrawal" id="20" sinceVersion="2" description="Holds amount and fee of header.account until
        EndWithdrawal; the outcome's orderId is the withdrawal's id. Blocked accounts cannot. Never part of a batch.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="amount" id="3" type="int64" description="What arrives at the address; above 0"/>
        <field name="maxFee" id="4" type="int64" description="The most that the fee may be, 0 or more; the fee itself is the
            asset's (SetWithdrawalRules)"/>
        <field name="address" id="5" type="chainAddress"/>
        <field name="beneficiary" id="6" type="paymentText" sinceVersion="10" description="Who is to be paid; may be empty"/>
    </sbe:message>

    <sbe:message name="NewOrderList" id="21" sinceVersion="5" description="Two or three orders of one instrument that depend on each
        other, accepted all or none. They get consecutive ids; the outcome is that of the first, whose id is the list's. A pair
        is a limit or take-profit order, then a stop order of the same side and quantity. Never part of a batch.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="listType" id="2" type="ListType"/>
        <field name="clientListId" id="3" type="clientOrderId" description="Reported with its orders; need not be unique"/>
        <group name="orders" id="10" dimensionType="groupSizeEncoding"
               description="Each with the fields of NewOrder, in the same layout. The exits of a bracket have quantity 0">
            <field name="instrumentId" id="12" type="uint32"/>
            <field name="side" id="13" type="Side"/>
            <field name="orderType" id="14" type="OrderType"/>
            <field name="timeInForce" id="15" type="TimeInForce"/>
            <field name="selfTradePrevention" id="16" type="SelfTradePrevention"/>
            <field name="flags" id="17" type="OrderFlags"/>
            <field name="price" id="18" type="int64"/>
            <field name="quantity" id="19" type="int64"/>
            <field name="clientOrderId" id="20" type="clientOrderId"/>
            <field name="stopPrice" id="21" type="int64"/>
            <field name="displayQuantity" id="22" type="int64"/>
            <field name="expireTime" id="23" type="int64"/>
            <field name="quoteAmount" id="24" type="int64"/>
            <field name="trailingOffset" id="25" type="int64"/>
            <field name="trailingRate" id="26" type="int32"/>
        </group>
    </sbe:message>
    <sbe:message name="Transfer" id="22" sinceVersion="6" description="Moves available funds between two accounts of the firm whose
        master account is header.account. It counts against the key's spending limit. The outcome's firstSequence is its id.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="fromAccount" id="2" type="uint64"/>
        <field name="toAccount" id="3" type="uint64"/>
        <field name="amount" id="4" type="int64" description="Above 0"/>
        <field name="assetId" id="5" type="uint16"/>
    </sbe:message>
    <sbe:message name="SetMakerProtection" id="23" sinceVersion="6" description="Market-maker protection of header.account in one
        instrument. Once its quotes (mass quotes and post-only limit orders) have been filled for quantity within windowNs, all are
        cancelled and new ones refused. Each command forgets the fills so far and ends a freeze.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="quantity" id="2" type="int64" description="Base, bought and sold together; 0 switches it off"/>
        <field name="windowNs" id="3" type="int64" description="1 ms to 1 hour; ignored when switching off"/>
        <field name="freezeNs" id="4" type="int64" description="How long new quotes are refused, up to 1 hour; 0: until it is set again"/>
        <field name="instrumentId" id="5" type="uint32"/>
    </sbe:message>
    <sbe:message name="SetSubAccount" id="24" sinceVersion="6" description="Creates or renames a sub-account of header.account; role
        gateway or operator. The outcome's orderId is the sub-account's id.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="subAccount" id="2" type="uint64" description="0: a new one"/>
        <field name="name" id="3" type="accountName" description="Not empty; unique within the firm"/>
    </sbe:message>
    <sbe:message name="ReplaceOrder" id="25" sinceVersion="7" description="Cancels an open order and places a new one in the same
        instrument, or does neither. The new order is checked as if the cancel had happened, and the outcome is the new order's.
        The first event is the cancel. Never part of a batch.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="orderId" id="2" type="uint64" description="The order to cancel; 0: by client order id"/>
        <field name="clientOrderId" id="3" type="clientOrderId" description="Looked at only when orderId is 0"/>
        <field name="requiredStatus" id="4" type="OrderStatus" presence="optional" description="Of the order to cancel; null: any"/>
        <group name="orders" id="10" dimensionType="groupSizeEncoding" description="Exactly one, with the fields of NewOrder">
            <field name="instrumentId" id="12" type="uint32"/>
            <field name="side" id="13" type="Side"/>
            <field name="orderType" id="14" type="OrderType"/>
            <field name="timeInForce" id="15" type="TimeInForce"/>
            <field name="selfTradePrevention" id="16" type="SelfTradePrevention"/>
            <field name="flags" id="17" type="OrderFlags"/>
            <field name="price" id="18" type="int64"/>
            <field name="quantity" id="19" type="int64"/>
            <field name="clientOrderId" id="20" type="clientOrderId"/>
            <field name="stopPrice" id="21" type="int64"/>
            <field name="displayQuantity" id="22" type="int64"/>
            <field name="expireTime" id="23" type="int64"/>
            <field name="quoteAmount" id="24" type="int64"/>
            <field name="trailingOffset" id="25" type="int64"/>
            <field name="trailingRate" id="26" type="int32"/>
        </group>
    </sbe:message>
    <sbe:message name="TestOrder" id="26" sinceVersion="7" description="An envelope: behind this block stands one complete NewOrder,
        NewOrderList or ReplaceOrder, whose command header is ignored. It is checked but not executed. The response is OrderTested,
        or CommandOutcome with the reject. It changes nothing and is not remembered, so it works under every encoding version.">
        <field name="header" id="1" type="commandHeader"/>
    </sbe:message>
    <sbe:message name="FirmMassCancel" id="27" sinceVersion="7" description="MassCancel, in the same layout, for header.account
        and then for each of its sub-accounts">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32" description="0: every instrument"/>
        <field name="side" id="3" type="Side" presence="optional" description="Null: both"/>
    </sbe:message>
    <sbe:message name="SetFirmDeadManTimer" id="28" sinceVersion="7" description="SetDeadManTimer, in the same layout, for a timer
        that also cancels the orders of sub-accounts. An account has one timer, which either command replaces.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="timeoutNs" id="2" type="int64" description="1 s to 1 day; 0 switches it off"/>
    </sbe:message>
    <sbe:message name="CancelWithdrawal" id="29" sinceVersion="11" description="Asks the payer to fail an open withdrawal of
        header.account. It moves no money: the withdrawal stays open until EndWithdrawal. Role gateway, operator or
        accounts. Blocked accounts can send it too. Never part of a batch.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="withdrawalId" id="2" type="uint64"/>
    </sbe:message>

    <!-- 30 to 59: administration; role operator unless stated.
         From encoding version 14 on, a field of these commands keeps its present value if it has its type's null value:
         SetAccount, SetAccountLimits, SetInstrumentRules, SetWithdrawalRules, SetRetention, SetListing, SetAsset, and the period of
         SetSpendingLimit. The null value of a display name is the single byte 127. -->
    <sbe:message name="CreateAsset" id="30">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16" description="1 to 65534"/>
        <field name="name" id="3" type="assetName"/>
        <field name="displayName" id="4" type="labelText" sinceVersion="10" description="As in SetAsset; not given: empty"/>
        <field name="scale" id="5" type="uint32" sinceVersion="10" description="As in SetAsset; not given: 1. With 0, none of
            these three fields counts as given"/>
        <field name="decimals" id="6" type="uint8" sinceVersion="10" description="As in SetAsset; not given: 8"/>
    </sbe:message>
    <sbe:message name="CreateInstrument" id="31">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32" description="1 to 4294967294"/>
        <field name="symbol" id="3" type="symbolName"/>
        <field name="baseAsset" id="4" type="uint16"/>
        <field name="quoteAsset" id="5" type="uint16"/>
        <field name="tickSize" id="6" type="int64" description="Price step"/>
        <field name="lotSize" id="7" type="int64" description="Quantity step; tick x lot is a multiple of 10^8"/>
        <field name="maxOrderQuantity" id="8" type="int64" description="Largest quantity of one order"/>
        <field name="protectionBand" id="9" type="int32"
               description="Market orders trade at most this far (ppm) beyond the best opposite price; 1 to 999999"/>
        <field name="minNotional" id="10" type="int64" sinceVersion="10" description="As in SetInstrumentTerms; 0: 0.00001"/>
        <field name="openTime" id="11" type="int64" sinceVersion="10" description="As in SetListing"/>
        <field name="openingAuctionNs" id="12" type="int64" sinceVersion="10" description="As in SetListing"/>
        <field name="listing" id="13" type="ListingState" sinceVersion="10" description="ANNOUNCED or LISTED; not given, or 0: LISTED"/>
    </sbe:message>
    <sbe:message name="SetInstrumentStatus" id="32" description="From encoding version 12 on, a halt of every instrument is a
        general halt: its end, by time or by OPEN for every instrument, restores each one's earlier status. The leavesQuantity of
        the outcome of OPEN for every instrument is the number of listed instruments that are not open afterwards.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32" description="0: every instrument"/>
        <field name="status" id="3" type="InstrumentStatus"/>
        <field name="reason" id="4" type="reasonText"/>
        <field name="durationNs" id="5" type="int64" sinceVersion="1" presence="optional"
               description="HALTED: resumes by itself after this; AUCTION: uncrosses after this; 0 or null: when told"/>
    </sbe:message>
    <sbe:message name="CreateAccount" id="33" description="Creates header.account, 1000 or above">
        <field name="header" id="1" type="commandHeader"/>
        <field name="feeTier" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="SetAccount" id="34" description="Replaces status, tier and limits of header.account">
        <field name="header" id="1" type="commandHeader"/>
        <field name="status" id="2" type="AccountStatus" description="CLOSED only if it is closed already. ACTIVE also reopens
            its closed sub-accounts"/>
        <field name="feeTier" id="3" type="uint8"/>
        <field name="maxOpenOrders" id="4" type="uint32" description="0: the exchange's own limit"/>
        <field name="maxOrdersPerSecond" id="5" type="uint32" description="New and amended orders; 0: no limit"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>
    <sbe:message name="SetFeeTier" id="35" description="Creates or changes a tier; open orders keep their rates">
        <field name="header" id="1" type="commandHeader"/>
        <field name="feeTier" id="2" type="uint8"/>
        <field name="makerRate" id="3" type="int32" description="Parts per million, up to 100000; from -100000 with encoding version 8"/>
        <field name="takerRate" id="4" type="int32" description="Parts per million, 0 to 100000"/>
    </sbe:message>
    <sbe:message name="SetApiKey" id="36" description="Creates or changes an API key of header.account. The secret is not
        here: gateways derive it from the key's id and generation under a master secret that they hold. From
        encoding version 14 on, a generation never decreases and a revoked key stays revoked. Only the accounts service may use
        its id again, with a higher generation.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="apiKeyId" id="2" type="uint64" description="Not 0; chosen at random by the operator's tool"/>
        <field name="generation" id="3" type="uint32" description="Counts up when the secret is rolled"/>
        <field name="permissions" id="4" type="ApiPermissions"/>
        <field name="enabled" id="5" type="BooleanType"/>
        <field name="expireTime" id="6" type="int64" sinceVersion="4" description="Time (ns) from which on it is not accepted; 0: never"/>
        <field name="networks" id="7" type="networkList" sinceVersion="4" description="Where it is accepted from; gateways read it"/>
        <field name="keptPermissions" id="8" type="ApiPermissions" sinceVersion="11" description="An existing key keeps these as
            they are, whatever `permissions` says"/>
    </sbe:message>
    <sbe:message name="SetPrincipal" id="37" description="Gives a public key its role, or takes it away">
        <field name="header" id="1" type="commandHeader"/>
        <field name="publicKey" id="2" type="hash256" description="Ed25519 public key"/>
        <field name="role" id="3" type="Role"/>
        <field name="enabled" id="4" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="Deposit" id="38" description="Credits header.account; role operator or adapter">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="amount" id="3" type="int64" description="Above 0"/>
        <field name="depositId" id="4" type="hash256" description="The chain transaction; credited once, for ever"/>
        <field name="checkedSequence" id="5" type="int64" sinceVersion="8" description="The sender has found no deposit with this
            id in a ledger that is complete up to this event; 0: not checked"/>
        <field name="reference" id="6" type="paymentText" sinceVersion="10" description="For statements; may be empty"/>
        <field name="label" id="7" type="labelText" sinceVersion="10" description="What kind of payment it is; may be empty"/>
        <field name="scale" id="8" type="uint32" sinceVersion="10" description="The asset's scale with which the sender has
            converted the amount; 0: not checked"/>
    </sbe:message>
    <sbe:message name="AdjustBalance" id="39" description="An operator's correction of header.account">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="amount" id="3" type="int64" description="Signed; a debit is covered by the available balance"/>
        <field name="reason" id="4" type="reasonText"/>
        <field name="adjustmentId" id="5" type="hash256" sinceVersion="10" description="Used at most once, among the ids of
            deposits; zeros: none"/>
        <field name="checkedSequence" id="6" type="int64" sinceVersion="10" description="As in Deposit, if there is an id"/>
        <field name="reference" id="7" type="paymentText" sinceVersion="10" description="For statements; may be empty"/>
    </sbe:message>
    <sbe:message name="RecordStateHash" id="40" description="Puts the hash of the whole state into the journal">
        <field name="header" id="1" type="commandHeader"/>
    </sbe:message>
    <sbe:message name="SetEncodingVersion" id="41" description="Switches the version in which events are written">
        <field name="header" id="1" type="commandHeader"/>
        <field name="encodingVersion" id="2" type="uint16" description="One that this build knows; never back"/>
    </sbe:message>
    <sbe:message name="SetAccountLimits" id="42" sinceVersion="1" description="Replaces the risk limits of header.account in one
        instrument, or those that hold wherever it has none of its own. Open orders stay. Role operator; for a sub-account, gateway.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32" description="0: every instrument without limits of its own"/>
        <field name="maxOrderQuantity" id="3" type="int64" description="Base; 0: no limit"/>
        <field name="maxOrderNotional" id="4" type="int64" description="Quote amount at its price; 0: no limit"/>
        <field name="maxPosition" id="5" type="int64" description="Base, either way; 0: no limit"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>
    <sbe:message name="SetInstrumentRules" id="43" sinceVersion="1" description="Replaces them; open orders stay">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="maxOrderQuantity" id="3" type="int64"/>
        <field name="haltDurationNs" id="4" type="int64" description="Of a halt by the collar, up to 1 day; 0: until told"/>
        <field name="auctionDurationNs" id="5" type="int64"
               description="Of the auction after a timed halt, up to 1 day; 0: opens without an auction"/>
        <field name="protectionBand" id="6" type="int32" description="Parts per million, 1 to 999999"/>
        <field name="collar" id="7" type="int32"
               description="Trades further than this (ppm) from the last price halt it; 0: no collar; up to 999999"/>
        <field name="reason" id="8" type="reasonText"/>
    </sbe:message>

    <sbe:message name="SetWithdrawalRules" id="44" sinceVersion="2" description="Replaces them; open withdrawals keep their fee">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="fee" id="3" type="int64" description="Charged for each, in the asset; 0 or more"/>
        <field name="minimum" id="4" type="int64" description="Smallest amount; 0 or more"/>
        <field name="dailyLimit" id="5" type="int64" description="Most that an account may ask for in a UTC day, fees apart; 0: no limit"/>
        <field name="enabled" id="6" type="BooleanType" description="FALSE, as at first: WITHDRAWALS_DISABLED"/>
        <field name="reason" id="7" type="reasonText"/>
    </sbe:message>
    <sbe:message name="EndWithdrawal" id="45" sinceVersion="2" description="Ends an open withdrawal of header.account; role adapter
        or operator">
        <field name="header" id="1" type="commandHeader"/>
        <field name="withdrawalId" id="2" type="uint64"/>
        <field name="networkFee" id="3" type="int64" description="COMPLETED: what the chain took of the fee, 0 to fee; the rest is
            credited to the house (account 2). FAILED: 0"/>
        <field name="state" id="4" type="WithdrawalState" description="COMPLETED or FAILED"/>
        <field name="transactionId" id="5" type="hash256" description="COMPLETED: on chain; FAILED: zeros"/>
        <field name="reason" id="6" type="reasonText" description="FAILED: why"/>
        <field name="reference" id="7" type="paymentText" sinceVersion="10" description="For statements; may be empty"/>
    </sbe:message>
    <sbe:message name="SetConsumer" id="46" sinceVersion="2" description="Registers a consumer, whose acknowledgements hold the
        retention floor back from now on, or forgets it. Its first acknowledged position is the floor. At most 16.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="consumer" id="2" type="consumerName"/>
        <field name="enabled" id="3" type="BooleanType"/>
        <field name="reason" id="4" type="reasonText"/>
    </sbe:message>
    <sbe:message name="AcknowledgeJournal" id="47" sinceVersion="2" description="A registered consumer has all up to here, flushed;
        role adapter, or operator from encoding version 14 on. It may go back, after a restore, but not below the floor.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="consumer" id="2" type="consumerName"/>
        <field name="sequence" id="3" type="int64" description="Last event it has"/>
        <field name="position" id="4" type="int64" description="Journal position just behind that event's frame"/>
    </sbe:message>
    <sbe:message name="SetRetention" id="48" sinceVersion="2" description="How much of the journal is kept below the slowest
        consumer, and how many scarce disks suspend order entry">
        <field name="header" id="1" type="commandHeader"/>
        <field name="marginNs" id="2" type="int64" description="Kept for this long in any case, 0 to 366 days: longer than the oldest
            backup is old. At first 2 days"/>
        <field name="scarceMembers" id="3" type="uint8" description="Order entry is suspended while so many nodes are scarce; 1 to 16.
            At first 2"/>
        <field name="reason" id="4" type="reasonText"/>
    </sbe:message>
    <sbe:message name="RaiseIds" id="49" sinceVersion="3" description="After a restore: what is numbered from now on gets ids above
        those that were given before. A lower one than the next changes nothing. Records the state's hash.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="lastOrderId" id="2" type="uint64"/>
        <field name="lastTradeId" id="3" type="uint64"/>
        <field name="lastWithdrawalId" id="4" type="uint64"/>
    </sbe:message>
    <sbe:message name="SetSpendingLimit" id="50" sinceVersion="5" description="Sets how much of an asset an API key of
        header.account may spend in a period; role operator or accounts. A key with any limit can spend no asset that it has
        none for. What it has spent in the present period still counts. Open orders stay.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="apiKeyId" id="2" type="uint64"/>
        <field name="amount" id="3" type="int64" description="0 or more"/>
        <field name="asset" id="4" type="assetName" description="All zeros: lifts all limits of the key"/>
        <field name="period" id="5" type="SpendingPeriod"/>
    </sbe:message>
    <sbe:message name="SetVolumeTier" id="51" sinceVersion="6" description="Sets the volume of 30 days with which a firm earns a fee
        tier. Volumes are counted from the first such command on.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="minVolume" id="2" type="int64" description="0: the tier is not earned by volume"/>
        <field name="assetId" id="3" type="uint16" description="In which volumes are counted. Another than before is refused while
            another tier has a volume, and begins all volumes anew"/>
        <field name="feeTier" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="SetMarketFees" id="52" sinceVersion="6" description="Sets or removes an instrument's own rates for a tier. They
        also hold for higher tiers that have none of their own there. Open orders keep their rates.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="makerRate" id="3" type="int32" description="Parts per million, -100000 to 100000"/>
        <field name="takerRate" id="4" type="int32" description="Parts per million, 0 to 100000"/>
        <field name="feeTier" id="5" type="uint8"/>
        <field name="enabled" id="6" type="BooleanType" description="FALSE: removes them"/>
    </sbe:message>
    <sbe:message name="SetCapacity" id="53" sinceVersion="8" description="Sets how much the exchange may hold. A limit below the
        current usage removes nothing.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="limits" id="2" type="resourceCounts" description="0 leaves a limit unchanged"/>
        <field name="reason" id="3" type="reasonText"/>
    </sbe:message>
    <sbe:message name="SetListing" id="54" sinceVersion="10" description="Announces, reschedules, opens, delists or relists an
        instrument. Delisting cancels all its orders; the outcome's leavesQuantity is their number. If they are more than 20,000,
        they are cancelled in slices afterwards. A command that would change nothing is accepted without an event.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="openTime" id="2" type="int64" description="ANNOUNCED: cluster time (ns) at which it becomes LISTED, or 0 for
            when told; 0 otherwise"/>
        <field name="openingAuctionNs" id="3" type="int64" description="It opens with an auction of this length, up to 1 day; 0:
            without one"/>
        <field name="instrumentId" id="4" type="uint32"/>
        <field name="listing" id="5" type="ListingState"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>
    <sbe:message name="SetInstrumentTerms" id="55" sinceVersion="10" description="Changes tick, lot and minimum order value. Open
        orders that do not fit the new tick and lot are cancelled, and the others keep their priority. The outcome's
        leavesQuantity is the number of cancelled orders, and its filledQuantity that of the others.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="tickSize" id="2" type="int64" description="0: as it is"/>
        <field name="lotSize" id="3" type="int64" description="0: as it is"/>
        <field name="minNotional" id="4" type="int64" description="Smallest value of a new order, a quote amount of at least
            0.00001; 0: as it is"/>
        <field name="instrumentId" id="5" type="uint32"/>
        <field name="preview" id="6" type="BooleanType" description="TRUE: the outcome is the same, but nothing changes"/>
        <field name="reason" id="7" type="reasonText"/>
    </sbe:message>
    <sbe:message name="SetAsset" id="56" sinceVersion="10" description="Replaces an asset's description">
        <field name="header" id="1" type="commandHeader"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="displayName" id="3" type="labelText" description="Bitcoin; may be empty"/>
        <field name="scale" id="4" type="uint32" description="Coins in one listed unit: 1, 1000 or 1000000"/>
        <field name="decimals" id="5" type="uint8" description="Of deposits and withdrawals, in listed units; 0 to 8"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>
    <sbe:message name="MoveFunds" id="57" sinceVersion="10" description="Moves available funds out of header.account: from the
        fee account or the house to a customer's account, or from a closed account to the house. Role operator; for a closed
        account, also accounts. The outcome's firstSequence is the transfer's id.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="toAccount" id="2" type="uint64"/>
        <field name="amount" id="3" type="int64" description="Above 0"/>
        <field name="assetId" id="4" type="uint16"/>
        <field name="moveId" id="5" type="hash256" description="Used at most once, among the ids of deposits; zeros: none"/>
        <field name="checkedSequence" id="6" type="int64" description="As in Deposit, if there is an id"/>
        <field name="reason" id="7" type="reasonText"/>
        <field name="reference" id="8" type="paymentText" description="For statements; may be empty"/>
    </sbe:message>
    <sbe:message name="CloseAccount" id="58" sinceVersion="10" description="Gives header.account and its sub-accounts the status
        CLOSED, unless one of them is blocked or has open orders or withdrawals. Role operator or accounts.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="reason" id="2" type="reasonText"/>
    </sbe:message>
    <sbe:message name="OpenBackEndAccount" id="59" sinceVersion="11" description="Creates header.account, from 500,000,000 to
        999,999,999, as an account of a firm's back end. Role adapter, or operator for a recovery.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="externalId" id="2" type="reasonText" description="The back end's own id of the account; not empty"/>
    </sbe:message>
    <sbe:message name="SetBackEndKey" id="60" sinceVersion="11" description="Issues a new API key for an account of the back
        end, or revokes a key that was issued in this way. It never changes a key otherwise. Role adapter.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="apiKeyId" id="2" type="uint64"/>
        <field name="permissions" id="3" type="ApiPermissions" description="Of a new key"/>
        <field name="enabled" id="4" type="BooleanType" description="TRUE issues, and FALSE revokes"/>
        <field name="externalId" id="5" type="reasonText" description="The back end's own id of the key; not empty"/>
    </sbe:message>
    <sbe:message name="SetBackEndBlock" id="61" sinceVersion="11" description="Places or lifts the back end's own block of one of
        its accounts. Any other block stays in force. Role adapter, or operator for a recovery.">
        <field name="header" id="1" type="commandHeader"/>
        <field name="liftedBlock" id="2" type="int64" description="0 places a block. Otherwise the sequence of the BackEndChanged
            that has placed the block to lift; nothing happens if that block is not in force"/>
        <field name="reason" id="3" type="reasonText"/>
    </sbe:message>

    <!-- 100 and above: answers, by egress to the session that asked -->
    <sbe:message name="CommandOutcome" id="100" description="The answer to every command but ClusterTimeQuery. For a
        MassQuote that reports its levels, the fields from orderId to fee are instead a summary from which gateways derive
        QuoteResults (see the class QuoteSummary)">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="account" id="3" type="uint64"/>
        <field name="commandTemplateId" id="4" type="uint16"/>
        <field name="rejectReason" id="5" type="RejectReason" description="NONE: accepted and committed"/>
        <field name="orderStatus" id="6" type="OrderStatus" description="Null unless an order command was accepted"/>
        <field name="cancelReason" id="7" type="CancelReason" description="Null unless cancelled"/>
        <field name="replayed" id="8" type="BooleanType" description="TRUE: remembered from the first time"/>
        <field name="orderId" id="9" type="uint64" description="0 if none"/>
        <field name="filledQuantity" id="10" type="int64" description="Filled so far over the order's whole life"/>
        <field name="leavesQuantity" id="11" type="int64" description="Still open after this command"/>
        <field name="filledNotional" id="12" type="int64" description="Quote amount of all fills so far"/>
        <field name="fee" id="13" type="int64" description="Quote amount charged so far, less rebates; signed"/>
        <field name="firstSequence" id="14" type="int64" description="First event of this command in the journal; 0 if none"/>
        <field name="lastSequence" id="15" type="int64" description="Last event of this command; 0 if none"/>
        <field name="time" id="16" type="int64" description="Cluster time at which the command was carried out, ns"/>
    </sbe:message>
    <sbe:message name="Balances" id="102" sinceVersion="2" description="All balances of some accounts, as they are after the event
        lastSequence">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="time" id="3" type="int64" description="Cluster time, ns"/>
        <field name="lastSequence" id="4" type="int64" description="Last event in the journal; 0 if none"/>
        <field name="nextCursor" id="5" type="uint64" description="Ask on with this; 0: that was all"/>
        <group name="entries" id="6" dimensionType="groupSizeEncoding" description="At most 40; never a part of an account's">
            <field name="account" id="1" type="uint64"/>
            <field name="assetId" id="2" type="uint16"/>
            <field name="available" id="3" type="int64"/>
            <field name="held" id="4" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="ClusterTime" id="101">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="time" id="3" type="int64" description="Cluster time, ns"/>
        <field name="lastSequence" id="4" type="int64" description="Last event in the journal at that time; 0 if none"/>
    </sbe:message>
    <sbe:message name="OrderTested" id="103" sinceVersion="7" description="The terms with which a tested order, or the first order
        of a tested list, would be accepted">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="lastSequence" id="3" type="int64" description="Last event in the journal"/>
        <field name="price" id="4" type="int64" description="Limit or protection price"/>
        <field name="quantity" id="5" type="int64" description="With a quote amount: what it buys of the displayed quantities"/>
        <field name="stopPrice" id="6" type="int64" description="First trigger; 0: none"/>
        <field name="hold" id="7" type="int64"/>
        <field name="exitHold" id="8" type="int64" description="What its exits would hold from the start"/>
    </sbe:message>
    <sbe:message name="GroupOutcome" id="104" sinceVersion="9" description="The response to a CommandGroup. The block is followed by
        `count` outcomes, in the order of the commands. The class ShortOutcome describes their layout.">
        <field name="epoch" id="1" type="int64"/>
        <field name="firstNumber" id="2" type="int64"/>
        <field name="count" id="3" type="uint16" description="0 if the group is refused"/>
        <field name="refusal" id="4" type="RejectReason" description="Unless NONE, no command of this group was executed, and no
            later command of this epoch will be"/>
        <field name="time" id="5" type="int64" description="Cluster time of the group, ns"/>
    </sbe:message>
    <sbe:message name="QuoteResults" id="105" sinceVersion="9" description="Follows the CommandOutcome of an accepted MassQuote
        with reportLevels or skipCrossing. Gateways send it, not the cluster.">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="instrumentId" id="3" type="uint32"/>
        <field name="refusal" id="4" type="RejectReason" description="Why levels are REFUSED; NONE if none is"/>
        <group name="levels" id="10" dimensionType="groupSizeEncoding" description="In the order of the mass quote's levels">
            <field name="orderId" id="11" type="uint64" description="0 if the level was not placed, or if a kept order has closed
                since and the gateway no longer has it"/>
            <field name="result" id="12" type="QuoteResult"/>
        </group>
    </sbe:message>
</sbe:messageSchema>
