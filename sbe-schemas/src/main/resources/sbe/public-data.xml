<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Public market data, over the binary port and over WebSocket. Schema id 6, little-endian.

  Every message stands behind the Simple Open Framing Header, as in session.xml. docs/developers/market-data.md is the whole protocol.
  Later versions may append fields to a block or to a group's entries, and add messages and enum values.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.unidatum.exchange.sbe.publicdata" id="6" version="2" semanticVersion="1.2"
                   description="Public market data" byteOrder="littleEndian" headerType="messageHeader">
    <xi:include href="common-types.xml"/>
    <types>
        <enum name="DataChannel" encodingType="uint8">
            <validValue name="ORDERBOOK" description="The book by price level; depth 1 is the best bid and offer">1</validValue>
            <validValue name="LEVEL3" description="The book order by order">2</validValue>
            <validValue name="TRADES">3</validValue>
            <validValue name="TICKER">4</validValue>
            <validValue name="LEVEL3_COMPLETE" sinceVersion="1" description="Every event of every order in the book">5</validValue>
        </enum>
        <enum name="OrderEventKind" encodingType="uint8" sinceVersion="1">
            <validValue name="ADD" description="The order has joined the back of its price level">1</validValue>
            <validValue name="CHANGE" description="It displays less, and keeps its place">2</validValue>
            <validValue name="TRADE" description="It has traded, and has left the book if its quantity is 0">3</validValue>
            <validValue name="REMOVE" description="It has left the book without a trade">4</validValue>
        </enum>
        <enum name="SubscriptionResult" encodingType="uint8">
            <validValue name="SUBSCRIBED" description="Follows the first snapshot">1</validValue>
            <validValue name="UNSUBSCRIBED">2</validValue>
            <validValue name="UNKNOWN_SYMBOL">3</validValue>
            <validValue name="UNKNOWN_CHANNEL">4</validValue>
            <validValue name="INVALID_DEPTH">5</validValue>
            <validValue name="TOO_MANY_SUBSCRIPTIONS">6</validValue>
            <validValue name="MARKET_DATA_UNAVAILABLE" description="Subscribe again later, or at another gateway">7</validValue>
            <validValue name="AMBIGUOUS_SYMBOL" sinceVersion="2" description="Several markets have this name: write it with its slash">8</validValue>
        </enum>
    </types>

    <!-- 1 to 9: subscriptions over the binary port -->
    <sbe:message name="Subscribe" id="1" description="Client. Subscribing again replaces the subscription and sends a new snapshot">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="channel" id="2" type="DataChannel"/>
        <field name="depth" id="3" type="uint16" description="ORDERBOOK: 1 to 1000 levels a side. Ignored otherwise"/>
    </sbe:message>
    <sbe:message name="Unsubscribe" id="2" description="Client">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="channel" id="2" type="DataChannel"/>
    </sbe:message>
    <sbe:message name="SubscriptionStatus" id="3" description="The response to Subscribe and Unsubscribe">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="channel" id="2" type="DataChannel"/>
        <field name="result" id="3" type="SubscriptionResult"/>
        <field name="depth" id="4" type="uint16" description="SUBSCRIBED to ORDERBOOK: the depth that is served. 0 otherwise"/>
    </sbe:message>
    <sbe:message name="DataHeartbeat" id="4" description="Every second">
        <field name="stale" id="1" type="BooleanType" description="TRUE: the gateway is behind the cluster, or you subscribe to
            TICKER and its tickers have stopped"/>
    </sbe:message>

    <!-- 10 and above: data -->
    <sbe:message name="Book" id="10" description="A snapshot or an update of ORDERBOOK or LEVEL3">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="previousSequence" id="3" type="int64" description="Update: the sequence of the message before. Snapshot: 0"/>
        <field name="sequence" id="4" type="int64"/>
        <field name="time" id="5" type="int64" description="Of the last event; 0 if there was none"/>
        <field name="checksum" id="6" type="uint32" description="Of the book after this message: the sum, modulo 2^32, of the
            CRC-32 of each entry's price, quantity, id and side, which are 25 bytes as they stand below"/>
        <field name="channel" id="7" type="DataChannel"/>
        <field name="snapshot" id="8" type="BooleanType" description="TRUE: the entries replace the book"/>
        <field name="status" id="9" type="InstrumentStatus"/>
        <group name="entries" id="20" dimensionType="groupSizeEncoding" description="Bids, then asks; each best first">
            <field name="price" id="21" type="int64"/>
            <field name="quantity" id="22" type="int64" description="Displayed; 0 removes the entry"/>
            <field name="id" id="23" type="int64" description="LEVEL3: the public id; at one price, the lower id trades first.
                ORDERBOOK: 0"/>
            <field name="side" id="24" type="Side"/>
        </group>
    </sbe:message>
    <sbe:message name="Trades" id="11" description="Oldest first">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="missingAfter" id="3" type="int64" description="Trades after this sequence may be missing; -1: none are"/>
        <field name="snapshot" id="4" type="BooleanType" description="TRUE: the latest 50; skip those that you have"/>
        <group name="tradeList" id="20" dimensionType="groupSizeEncoding">
            <field name="tradeId" id="21" type="uint64"/>
            <field name="sequence" id="22" type="int64"/>
            <field name="time" id="23" type="int64"/>
            <field name="price" id="24" type="int64"/>
            <field name="quantity" id="25" type="int64"/>
            <field name="takerSide" id="26" type="Side"/>
        </group>
    </sbe:message>
    <sbe:message name="Ticker" id="12" description="Best prices and the rolling 24 hours; prices are 0 where there is none">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="sequence" id="3" type="int64"/>
        <field name="time" id="4" type="int64"/>
        <field name="bestBid" id="5" type="int64"/>
        <field name="bestBidQuantity" id="6" type="int64"/>
        <field name="bestAsk" id="7" type="int64"/>
        <field name="bestAskQuantity" id="8" type="int64"/>
        <field name="lastPrice" id="9" type="int64"/>
        <field name="lastQuantity" id="10" type="int64"/>
        <field name="openPrice" id="11" type="int64" description="Last price before the 24 hours, or else the first in them; high and low include it"/>
        <field name="highPrice" id="12" type="int64"/>
        <field name="lowPrice" id="13" type="int64"/>
        <field name="volume" id="14" type="int64" description="Base quantity; at most 2^63 - 1, see volumeHigh"/>
        <field name="quoteVolume" id="15" type="int64" description="At most 2^63 - 1"/>
        <field name="tradeCount" id="16" type="int64"/>
        <field name="status" id="17" type="InstrumentStatus"/>
        <field name="volumeHigh" id="18" type="int64" sinceVersion="2" description="The volume is volumeHigh * 2^64 + volumeLow"/>
        <field name="volumeLow" id="19" type="uint64" sinceVersion="2"/>
        <field name="quoteVolumeHigh" id="20" type="int64" sinceVersion="2" description="Likewise for the quote volume"/>
        <field name="quoteVolumeLow" id="21" type="uint64" sinceVersion="2"/>
    </sbe:message>
    <sbe:message name="OrderEvents" id="13" sinceVersion="1" description="LEVEL3_COMPLETE: an update, or a part of a snapshot">
        <field name="symbol" id="1" type="symbolName"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="previousSequence" id="3" type="int64" description="The sequence of the message before; 0 if snapshot is TRUE"/>
        <field name="sequence" id="4" type="int64"/>
        <field name="time" id="5" type="int64" description="Of the last event; 0 if there was none"/>
        <field name="checksum" id="6" type="uint32" description="Of the book after this message, as in Book"/>
        <field name="snapshot" id="7" type="BooleanType" description="TRUE: empty the book before you apply the events"/>
        <field name="partial" id="8" type="BooleanType" description="TRUE: the snapshot continues in the next message"/>
        <field name="status" id="9" type="InstrumentStatus"/>
        <group name="events" id="20" dimensionType="groupSizeEncoding" description="In the order in which they happened.
            A snapshot adds the bids and then the asks, each best first">
            <field name="sequence" id="21" type="int64" description="In a snapshot, that of the message"/>
            <field name="time" id="22" type="int64" description="In a snapshot, that of the message"/>
            <field name="id" id="23" type="int64" description="The order's public id"/>
            <field name="price" id="24" type="int64" description="The order's price"/>
            <field name="quantity" id="25" type="int64" description="Displayed after the event; 0: the order has left the book"/>
            <field name="tradeId" id="26" type="uint64" description="0 unless the kind is TRADE, like the next two fields"/>
            <field name="tradePrice" id="27" type="int64"/>
            <field name="tradeQuantity" id="28" type="int64"/>
            <field name="side" id="29" type="Side" description="The order's side"/>
            <field name="kind" id="30" type="OrderEventKind"/>
        </group>
    </sbe:message>
</sbe:messageSchema>
