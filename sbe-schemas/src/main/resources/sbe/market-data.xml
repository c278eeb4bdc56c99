<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Market data feed of the md-publisher: aggregated books, trades and tickers over Aeron. Schema id 3, little-endian.

  instrumentSequence counts the journal's book events of one instrument without gap; every publisher gives the same
  numbers. A receiver takes a BookSnapshot, then applies each BookUpdate whose firstSequence is its own last sequence + 1,
  skips those at or below it, and on a gap waits for the next BookSnapshot (sent in turn for each instrument, within
  one second for every 50,000 levels in all snapshots together). A level's quantity of 0 removes the level.

  Books show what is displayed: of an iceberg its displayed part; nothing of orders that wait for their trigger. While
  orders are collected for an auction (status AUCTION), and after one was interrupted, the best bid may be at or above the
  best ask.

  OrderBook messages have a stream of their own, with heartbeats. Before encoding version 11, orders that are older than
a publisher's start have other public ids there than at other publishers, so a receiver follows one publisher at a time.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.unidatum.exchange.sbe.marketdata" id="3" version="3" semanticVersion="1.3"
                   description="Market data" byteOrder="littleEndian" headerType="messageHeader">
    <xi:include href="common-types.xml"/>

    <sbe:message name="BookSnapshot" id="1" description="The best levels of a book, best price first">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="instrumentSequence" id="2" type="int64" description="The book is as of this book event"/>
        <field name="time" id="3" type="int64" description="Cluster time of that event, ns"/>
        <field name="status" id="4" type="InstrumentStatus"/>
        <field name="truncated" id="5" type="BooleanType" description="TRUE: deeper levels were left out"/>
        <field name="statusUntil" id="6" type="int64" sinceVersion="1"
               description="Cluster time (ns) at which the status changes by itself; 0: when told"/>
        <group name="bids" id="10" dimensionType="groupSizeEncoding">
            <field name="price" id="11" type="int64"/>
            <field name="quantity" id="12" type="int64"/>
            <field name="orderCount" id="13" type="uint32"/>
        </group>
        <group name="asks" id="20" dimensionType="groupSizeEncoding">
            <field name="price" id="21" type="int64"/>
            <field name="quantity" id="22" type="int64"/>
            <field name="orderCount" id="23" type="uint32"/>
        </group>
    </sbe:message>
    <sbe:message name="BookUpdate" id="2" description="Levels as they are after the events firstSequence to lastSequence">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="firstSequence" id="2" type="int64"/>
        <field name="lastSequence" id="3" type="int64"/>
        <field name="time" id="4" type="int64" description="Cluster time of the last event, ns"/>
        <field name="status" id="5" type="InstrumentStatus"/>
        <field name="statusUntil" id="6" type="int64" sinceVersion="1"
               description="Cluster time (ns) at which the status changes by itself; 0: when told"/>
        <group name="levels" id="10" dimensionType="groupSizeEncoding">
            <field name="price" id="11" type="int64"/>
            <field name="quantity" id="12" type="int64" description="Total displayed quantity; 0: level is gone"/>
            <field name="orderCount" id="13" type="uint32"/>
            <field name="side" id="14" type="Side"/>
        </group>
    </sbe:message>
    <sbe:message name="TradeReport" id="3">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="tradeId" id="3" type="uint64"/>
        <field name="price" id="4" type="int64"/>
        <field name="quantity" id="5" type="int64"/>
        <field name="takerSide" id="6" type="Side"/>
        <field name="time" id="7" type="int64" description="Cluster time, ns"/>
        <field name="kind" id="8" type="TradeKind" sinceVersion="1"/>
    </sbe:message>
    <sbe:message name="Ticker" id="4" description="Rolling 24 hours, in steps of a minute; prices 0 when there is none">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="time" id="3" type="int64" description="Cluster time of the latest event it reflects, ns"/>
        <field name="bestBid" id="4" type="int64"/>
        <field name="bestBidQuantity" id="5" type="int64"/>
        <field name="bestAsk" id="6" type="int64"/>
        <field name="bestAskQuantity" id="7" type="int64"/>
        <field name="lastPrice" id="8" type="int64"/>
        <field name="lastQuantity" id="9" type="int64"/>
        <field name="openPrice" id="10" type="int64" description="Last price before the 24 hours, or else the first in them; high and low include it"/>
        <field name="highPrice" id="11" type="int64"/>
        <field name="lowPrice" id="12" type="int64"/>
        <field name="volume" id="13" type="int64" description="Base quantity; at most 2^63 - 1, see volumeHigh"/>
        <field name="quoteVolume" id="14" type="int64" description="Quote amount; at most 2^63 - 1"/>
        <field name="tradeCount" id="15" type="int64"/>
        <field name="status" id="16" type="InstrumentStatus"/>
        <field name="statusUntil" id="17" type="int64" sinceVersion="1"
               description="Cluster time (ns) at which the status changes by itself; 0: when told"/>
        <field name="volumeHigh" id="18" type="int64" sinceVersion="3" description="The volume is volumeHigh * 2^64 + volumeLow"/>
        <field name="volumeLow" id="19" type="uint64" sinceVersion="3"/>
        <field name="quoteVolumeHigh" id="20" type="int64" sinceVersion="3" description="Likewise for the quote volume"/>
        <field name="quoteVolumeLow" id="21" type="uint64" sinceVersion="3"/>
    </sbe:message>
    <sbe:message name="FeedHeartbeat" id="5" description="Sent every 250 ms">
        <field name="journalSequence" id="1" type="int64" description="Last journal event that the feed reflects"/>
        <field name="time" id="2" type="int64" description="Cluster time of that event, ns"/>
    </sbe:message>
    <sbe:message name="OrderBook" id="6" sinceVersion="2" description="The best orders of each side, or those that changed">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="previousSequence" id="2" type="int64" description="Update: the sequence that it applies to"/>
        <field name="sequence" id="3" type="int64" description="Instrument sequence as of the last change"/>
        <field name="time" id="4" type="int64" description="Cluster time of that event, ns"/>
        <field name="status" id="5" type="InstrumentStatus"/>
        <field name="snapshot" id="6" type="BooleanType"/>
        <group name="orders" id="10" dimensionType="groupSizeEncoding">
            <field name="publicId" id="11" type="int64"/>
            <field name="price" id="12" type="int64"/>
            <field name="quantity" id="13" type="int64" description="Displayed; 0: gone, or no longer among the best"/>
            <field name="side" id="14" type="Side"/>
        </group>
    </sbe:message>
</sbe:messageSchema>
