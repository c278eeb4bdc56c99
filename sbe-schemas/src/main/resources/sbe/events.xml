<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The event journal: every change of the exchange's state, numbered without gap. Schema id 2, little-endian.

  A journal frame is one Aeron fragment: messageHeader + JournalFrame, then `count` events, each messageHeader + block.
  Events have no groups and no variable data, so the next event stands at offset + 8 + blockLength. The events of one
  command fill as many frames as they need; the last of them has the flag lastOfCommand. The n-th event of a frame (from 0)
  has the global sequence firstSequence + n. Sequences of accounts and instruments start at 1 and have no gap either.

  From encoding version 11 on, the events behind JournalFrame are packed (see the class MessagePacker), and a frame holds the
  events of all commands of one Raft log entry that fit. The last event of each command is marked. lastOfCommand then says
  that the frame's last event is marked. The class FrameEvents reads both forms.

  From encoding version 9 on, the global sequence has one kind of gap. After a restore or take-over, the global sequence skips the numbers
  that lost events may have had. The first frame after the gap has the flag afterGap and holds a StateHashRecorded.

  chainHash of a frame covers all frames before it and is 0 in the first: next = ChainHash.extend(chainHash, all bytes of
  the frame from its messageHeader on). So two journals agree up to a frame if and only if its chainHash is the same.

  Fields and messages of schema version 1 are written only where they say something: an event whose new fields would all be
  null is written in its block of version 0, so that what version 0 knows is encoded as it always was. They appear once
  encoding version 2 is switched on; those of schema version 2 with encoding version 3, of version 3 with encoding version 5,
  of version 4 with encoding version 7, of version 5 with encoding version 8, of 6 with 9, of 7 with 10, of 8 with 12,
  and of 9 with 14.

  What the exchange does by itself because a time has come (expiry, dead-man timer, end of a halt) stands in frames of its
  own before those of the command that the time came with; origins in them are zeros.

  Balances in events are what they are after the event: a reader needs no arithmetic to be right. Only the fee account (1)
  is implied: each Trade credits makerFee + takerFee, which is never negative, to it in the quote asset.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.unidatum.exchange.sbe.event" id="2" version="9" semanticVersion="1.9"
                   description="Event journal" byteOrder="littleEndian" headerType="messageHeader">
    <xi:include href="common-types.xml"/>
    <types>
        <set name="FrameFlags" encodingType="uint8">
            <choice name="lastOfCommand" description="The command's last frame">0</choice>
            <choice name="afterGap" description="Sequences were skipped before this frame">1</choice>
        </set>
        <enum name="BackEndChange" encodingType="uint8">
            <validValue name="OPENED">1</validValue>
            <validValue name="KEY_ISSUED">2</validValue>
            <validValue name="KEY_REVOKED">3</validValue>
            <validValue name="BLOCKED" description="The event's sequence is the id of the block">4</validValue>
            <validValue name="UNBLOCKED" description="By the back end or an operator. Another block may remain">5</validValue>
        </enum>
    </types>

    <sbe:message name="JournalFrame" id="1" description="Stands at the start of every journal frame">
        <field name="firstSequence" id="1" type="int64" description="Global sequence of the first event here; from 1"/>
        <field name="time" id="2" type="int64" description="Cluster time of the command, ns"/>
        <field name="chainHash" id="3" type="int64" description="Hash over all frames before this one; 0 for the first"/>
        <field name="count" id="4" type="uint16" description="Events in this frame, at least 1"/>
        <field name="encodingVersion" id="5" type="uint16" description="Version of the events' encoding"/>
        <field name="flags" id="6" type="FrameFlags"/>
    </sbe:message>

    <!-- 10 to 29: administration -->
    <sbe:message name="GenesisApplied" id="10">
        <field name="origin" id="1" type="origin"/>
        <field name="operatorKey" id="2" type="hash256"/>
        <field name="clusterName" id="3" type="reasonText"/>
    </sbe:message>
    <sbe:message name="AssetCreated" id="11" description="It has no display name, a scale of 1 and 8 decimals, unless
        AssetChanged follows">
        <field name="origin" id="1" type="origin"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="name" id="3" type="assetName"/>
    </sbe:message>
    <sbe:message name="InstrumentCreated" id="12" description="It is LISTED and OPEN, with a minimum order value of
        0.00001 and instrument sequence 0, unless further events of the command change that">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="baseAsset" id="3" type="uint16"/>
        <field name="quoteAsset" id="4" type="uint16"/>
        <field name="tickSize" id="5" type="int64"/>
        <field name="lotSize" id="6" type="int64"/>
        <field name="maxOrderQuantity" id="7" type="int64"/>
        <field name="protectionBand" id="8" type="int32" description="Parts per million"/>
        <field name="symbol" id="9" type="symbolName"/>
    </sbe:message>
    <sbe:message name="InstrumentStatusChanged" id="13">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="instrumentId" id="3" type="uint32"/>
        <field name="status" id="4" type="InstrumentStatus"/>
        <field name="reason" id="5" type="reasonText"/>
        <field name="until" id="6" type="int64" sinceVersion="1" presence="optional"
               description="Cluster time (ns) at which it changes by itself; null: when told"/>
    </sbe:message>
    <sbe:message name="AccountChanged" id="14" description="An account was created (account sequence 1) or changed">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="status" id="4" type="AccountStatus"/>
        <field name="feeTier" id="5" type="uint8"/>
        <field name="maxOpenOrders" id="6" type="uint32" description="0: the exchange's own limit"/>
        <field name="maxOrdersPerSecond" id="7" type="uint32" description="0: no limit"/>
        <field name="reason" id="8" type="reasonText"/>
    </sbe:message>
    <sbe:message name="FeeTierChanged" id="15">
        <field name="origin" id="1" type="origin"/>
        <field name="feeTier" id="2" type="uint8"/>
        <field name="makerRate" id="3" type="int32" description="Parts per million"/>
        <field name="takerRate" id="4" type="int32" description="Parts per million"/>
    </sbe:message>
    <sbe:message name="ApiKeyChanged" id="16">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="apiKeyId" id="4" type="uint64"/>
        <field name="generation" id="5" type="uint32"/>
        <field name="permissions" id="6" type="ApiPermissions"/>
        <field name="enabled" id="7" type="BooleanType"/>
        <field name="expireTime" id="8" type="int64" sinceVersion="3" presence="optional" description="Null or 0: never"/>
        <field name="networks" id="9" type="networkList" sinceVersion="3"/>
        <field name="owner" id="10" type="KeyOwner" sinceVersion="9" description="Null if the key is older than encoding version 14"/>
    </sbe:message>
    <sbe:message name="PrincipalChanged" id="17">
        <field name="origin" id="1" type="origin"/>
        <field name="publicKey" id="2" type="hash256"/>
        <field name="role" id="3" type="Role"/>
        <field name="enabled" id="4" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="EncodingVersionChanged" id="18" description="Frames after this one are written in this version. When
        the version first reaches 11, the resting orders of each instrument get the public ids 1, 2, 3 and so on: bids, then asks,
        each in price-time priority">
        <field name="origin" id="1" type="origin"/>
        <field name="encodingVersion" id="2" type="uint16"/>
    </sbe:message>
    <sbe:message name="StateHashRecorded" id="19">
        <field name="origin" id="1" type="origin"/>
        <field name="stateHash" id="2" type="int64" description="Of the state as it was before this event"/>
        <field name="algorithm" id="3" type="uint16" description="1: ChainHash over the snapshot's messages; 2: over its summary"/>
    </sbe:message>

    <sbe:message name="InstrumentRulesChanged" id="20" sinceVersion="1">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="instrumentSequence" id="3" type="int64"/>
        <field name="maxOrderQuantity" id="4" type="int64"/>
        <field name="haltDurationNs" id="5" type="int64"/>
        <field name="auctionDurationNs" id="6" type="int64"/>
        <field name="protectionBand" id="7" type="int32"/>
        <field name="collar" id="8" type="int32"/>
        <field name="reason" id="9" type="reasonText"/>
    </sbe:message>
    <sbe:message name="AccountLimitsChanged" id="21" sinceVersion="1">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="instrumentId" id="4" type="uint32" description="0: wherever there are none of its own"/>
        <field name="maxOrderQuantity" id="5" type="int64"/>
        <field name="maxOrderNotional" id="6" type="int64"/>
        <field name="maxPosition" id="7" type="int64"/>
        <field name="reason" id="8" type="reasonText"/>
    </sbe:message>
    <sbe:message name="ConnectionChanged" id="22" sinceVersion="1">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="connectionId" id="4" type="uint64"/>
        <field name="sessionId" id="5" type="uint64"/>
        <field name="gracePeriodNs" id="6" type="int64"/>
        <field name="deadline" id="7" type="int64" description="LOST: when its orders are cancelled; 0 otherwise"/>
        <field name="state" id="8" type="ConnectionState"/>
    </sbe:message>
    <sbe:message name="DeadManTimerSet" id="23" sinceVersion="1">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="timeoutNs" id="4" type="int64"/>
        <field name="deadline" id="5" type="int64" description="0: off, or it has just run out (origin zeros)"/>
        <field name="coversFirm" id="6" type="BooleanType" sinceVersion="6" presence="optional"
               description="TRUE: it also cancels the orders of sub-accounts"/>
    </sbe:message>

    <sbe:message name="WithdrawalRulesChanged" id="24" sinceVersion="2">
        <field name="origin" id="1" type="origin"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="fee" id="3" type="int64"/>
        <field name="minimum" id="4" type="int64"/>
        <field name="dailyLimit" id="5" type="int64" description="0: none"/>
        <field name="enabled" id="6" type="BooleanType"/>
        <field name="reason" id="7" type="reasonText"/>
    </sbe:message>
    <sbe:message name="ConsumerChanged" id="25" sinceVersion="2" description="Registered (acknowledged as stated) or forgotten">
        <field name="origin" id="1" type="origin"/>
        <field name="consumer" id="2" type="consumerName"/>
        <field name="enabled" id="3" type="BooleanType"/>
        <field name="sequence" id="4" type="int64"/>
        <field name="position" id="5" type="int64"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>
    <sbe:message name="JournalAcknowledged" id="26" sinceVersion="2">
        <field name="origin" id="1" type="origin"/>
        <field name="consumer" id="2" type="consumerName"/>
        <field name="sequence" id="3" type="int64"/>
        <field name="position" id="4" type="int64"/>
        <field name="floorSequence" id="5" type="int64" description="After: nobody needs this event or any before it"/>
        <field name="floorPosition" id="6" type="int64" description="After: journal position just behind that event's frame"/>
    </sbe:message>
    <sbe:message name="JournalSpaceChanged" id="27" sinceVersion="2">
        <field name="origin" id="1" type="origin"/>
        <field name="memberId" id="2" type="uint8"/>
        <field name="state" id="3" type="SpaceState"/>
        <field name="orderEntrySuspended" id="4" type="BooleanType" description="After"/>
        <field name="freeBytes" id="5" type="int64"/>
    </sbe:message>
    <sbe:message name="RetentionChanged" id="28" sinceVersion="2">
        <field name="origin" id="1" type="origin"/>
        <field name="marginNs" id="2" type="int64"/>
        <field name="scarceMembers" id="3" type="uint8"/>
        <field name="orderEntrySuspended" id="4" type="BooleanType" description="After"/>
        <field name="reason" id="5" type="reasonText"/>
    </sbe:message>

    <sbe:message name="SpendingLimitChanged" id="29" sinceVersion="4" description="SpendingChanged follows, unless it lifts">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="apiKeyId" id="4" type="uint64"/>
        <field name="amount" id="5" type="int64"/>
        <field name="assetId" id="6" type="uint16" description="0: all limits of the key are lifted"/>
        <field name="period" id="7" type="SpendingPeriod" description="Null if they are lifted"/>
    </sbe:message>

    <!-- 30 to 39: balances without a trade -->
    <sbe:message name="BalanceChanged" id="30">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="assetId" id="4" type="uint16"/>
        <field name="kind" id="5" type="BalanceChangeKind"/>
        <field name="amount" id="6" type="int64" description="Signed change of the total"/>
        <field name="available" id="7" type="int64" description="After"/>
        <field name="held" id="8" type="int64" description="After"/>
        <field name="depositId" id="9" type="hash256" description="Of a deposit, an adjustment or the credit of a MoveFunds; zeros if there is none"/>
        <field name="reason" id="10" type="reasonText" description="Adjustments and MoveFunds; zeros otherwise"/>
        <field name="counterAccount" id="11" type="uint64" sinceVersion="5" presence="optional" description="Transfers: the other account"/>
        <field name="transferId" id="12" type="uint64" sinceVersion="5" presence="optional" description="Transfers: the debit's global sequence"/>
        <field name="reference" id="13" type="paymentText" sinceVersion="8"/>
        <field name="label" id="14" type="labelText" sinceVersion="8" description="Deposits"/>
    </sbe:message>

    <sbe:message name="WithdrawalRequested" id="31" sinceVersion="2" description="Amount and fee are held">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="withdrawalId" id="4" type="uint64"/>
        <field name="assetId" id="5" type="uint16"/>
        <field name="amount" id="6" type="int64" description="What is to arrive at the address"/>
        <field name="fee" id="7" type="int64"/>
        <field name="available" id="8" type="int64" description="After"/>
        <field name="held" id="9" type="int64" description="After"/>
        <field name="address" id="10" type="chainAddress"/>
        <field name="beneficiary" id="11" type="paymentText" sinceVersion="8"/>
        <field name="maxFee" id="12" type="int64" sinceVersion="9" presence="optional" description="As in the request"/>
    </sbe:message>
    <sbe:message name="WithdrawalEnded" id="32" sinceVersion="2" description="COMPLETED: amount and networkFee have left the
        exchange, fee less networkFee is credited to the house (account 2), of which this event says the balance">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="withdrawalId" id="4" type="uint64"/>
        <field name="assetId" id="5" type="uint16"/>
        <field name="state" id="6" type="WithdrawalState"/>
        <field name="amount" id="7" type="int64"/>
        <field name="fee" id="8" type="int64"/>
        <field name="networkFee" id="9" type="int64"/>
        <field name="available" id="10" type="int64" description="After"/>
        <field name="held" id="11" type="int64" description="After"/>
        <field name="houseAvailable" id="12" type="int64" description="Of account 2, after"/>
        <field name="houseHeld" id="13" type="int64" description="Of account 2, after"/>
        <field name="transactionId" id="14" type="hash256" description="COMPLETED; zeros otherwise"/>
        <field name="reason" id="15" type="reasonText" description="FAILED; zeros otherwise"/>
        <field name="reference" id="16" type="paymentText" sinceVersion="8"/>
    </sbe:message>

    <sbe:message name="SpendingChanged" id="33" sinceVersion="4" description="How an API key's spending limit stands after a command
        that changed it. These are the command's last events, by key and asset, behind the lastSequence of its outcome.">
        <field name="apiKeyId" id="1" type="uint64"/>
        <field name="amount" id="2" type="int64" description="The limit"/>
        <field name="spent" id="3" type="int64" description="Counts until resetTime"/>
        <field name="reserved" id="4" type="int64" description="What the key's open orders hold"/>
        <field name="resetTime" id="5" type="int64" description="Cluster time, ns"/>
        <field name="assetId" id="6" type="uint16"/>
        <field name="period" id="7" type="SpendingPeriod"/>
    </sbe:message>
    <sbe:message name="WithdrawalCancelRequested" id="34" sinceVersion="9" description="The owner asks the payer to fail an open
        withdrawal. Amount and fee stay held until WithdrawalEnded. A withdrawal may have several of these events">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="withdrawalId" id="4" type="uint64"/>
    </sbe:message>

    <!-- 40 to 59: orders and trades -->
    <sbe:message name="OrderAccepted" id="40" description="First event of an order; OrderTerms if it has
        any, then its fills and its rest follow. A stop or take-profit order waits: nothing follows until OrderTriggered.">
        <field name="origin" id="1" type="origin"/>
        <field name="orderId" id="2" type="uint64"/>
        <field name="account" id="3" type="uint64"/>
        <field name="accountSequence" id="4" type="int64"/>
        <field name="price" id="5" type="int64" description="Limit price; a market order's protection price, a stop order's at its first trigger price"/>
        <field name="quantity" id="6" type="int64"/>
        <field name="available" id="7" type="int64" description="Of the held asset (buy: quote, sell: base), after the hold"/>
        <field name="held" id="8" type="int64" description="Of the held asset, after the hold"/>
        <field name="instrumentId" id="9" type="uint32"/>
        <field name="makerRate" id="10" type="int32" description="Frozen for the order, parts per million"/>
        <field name="takerRate" id="11" type="int32" description="Frozen for the order, parts per million"/>
        <field name="flags" id="12" type="OrderFlags"/>
        <field name="side" id="13" type="Side"/>
        <field name="orderType" id="14" type="OrderType"/>
        <field name="timeInForce" id="15" type="TimeInForce"/>
        <field name="selfTradePrevention" id="16" type="SelfTradePrevention"/>
        <field name="clientOrderId" id="17" type="clientOrderId"/>
    </sbe:message>
    <sbe:message name="OrderRested" id="41" description="What is left of an order joins the back of its price level; of an
        iceberg, the displayed part of it">
        <field name="orderId" id="1" type="uint64"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="price" id="3" type="int64"/>
        <field name="quantity" id="4" type="int64" description="Open quantity that is displayed"/>
        <field name="instrumentId" id="5" type="uint32"/>
        <field name="side" id="6" type="Side"/>
    </sbe:message>
    <sbe:message name="Trade" id="42" description="One match. The price is the maker's; the maker's level loses quantity.
        An order whose leaves are 0 here is filled and gone. When maker and taker account are the same, the maker's account
        sequence comes first and the balances of both halves are those after the whole trade.">
        <field name="tradeId" id="1" type="uint64"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="price" id="3" type="int64"/>
        <field name="quantity" id="4" type="int64"/>
        <field name="notional" id="5" type="int64" description="price x quantity, exact, quote amount"/>
        <field name="makerOrderId" id="6" type="uint64"/>
        <field name="makerAccount" id="7" type="uint64"/>
        <field name="makerAccountSequence" id="8" type="int64"/>
        <field name="makerLeaves" id="9" type="int64" description="Maker order's open quantity after"/>
        <field name="makerFee" id="10" type="int64" description="Quote amount, this fill's share; negative: a rebate, at most takerFee"/>
        <field name="makerBaseAvailable" id="11" type="int64"/>
        <field name="makerBaseHeld" id="12" type="int64"/>
        <field name="makerQuoteAvailable" id="13" type="int64"/>
        <field name="makerQuoteHeld" id="14" type="int64"/>
        <field name="takerOrderId" id="15" type="uint64"/>
        <field name="takerAccount" id="16" type="uint64"/>
        <field name="takerAccountSequence" id="17" type="int64"/>
        <field name="takerLeaves" id="18" type="int64" description="Taker order's open quantity after"/>
        <field name="takerFee" id="19" type="int64" description="Quote amount, this fill's share"/>
        <field name="takerBaseAvailable" id="20" type="int64"/>
        <field name="takerBaseHeld" id="21" type="int64"/>
        <field name="takerQuoteAvailable" id="22" type="int64"/>
        <field name="takerQuoteHeld" id="23" type="int64"/>
        <field name="instrumentId" id="24" type="uint32"/>
        <field name="takerSide" id="25" type="Side" description="The maker's side is the other one"/>
        <field name="kind" id="26" type="TradeKind" sinceVersion="1" presence="optional" description="Null: CONTINUOUS. AUCTION:
            price is the auction's, both orders lose quantity from their levels, the older order is called the maker"/>
        <field name="volume" id="27" type="int64" sinceVersion="5" presence="optional"
               description="What it adds to the volume of both firms, in the asset of VolumeTierChanged; null: nothing"/>
    </sbe:message>
    <sbe:message name="OrderCancelled" id="43" description="The order's last event: what was open is open no more">
        <field name="origin" id="1" type="origin" description="Of the command that cancelled it"/>
        <field name="orderId" id="2" type="uint64"/>
        <field name="account" id="3" type="uint64"/>
        <field name="accountSequence" id="4" type="int64"/>
        <field name="instrumentSequence" id="5" type="int64" description="0: it did not rest, the book is unchanged"/>
        <field name="price" id="6" type="int64"/>
        <field name="cancelledQuantity" id="7" type="int64" description="Leaves its price level if it rested"/>
        <field name="available" id="8" type="int64" description="Of the held asset, after the release"/>
        <field name="held" id="9" type="int64" description="Of the held asset, after the release"/>
        <field name="instrumentId" id="10" type="uint32"/>
        <field name="side" id="11" type="Side"/>
        <field name="status" id="12" type="OrderStatus" description="CANCELLED or EXPIRED"/>
        <field name="reason" id="13" type="CancelReason"/>
        <field name="displayedQuantity" id="14" type="int64" sinceVersion="1" presence="optional"
               description="Iceberg: what leaves its price level; null: cancelledQuantity"/>
        <field name="stopPrice" id="15" type="int64" sinceVersion="9" presence="optional"
               description="Trailing stop: its last trigger price"/>
    </sbe:message>
    <sbe:message name="OrderAmended" id="44" description="oldLeaves leave the level oldPrice. If the priority was kept,
        newLeaves are at that level in its stead, in the same place of the queue; if not, the order is out of the book and
        Trade, OrderRested or OrderCancelled follow. The exchange itself amends the exits of a list as their entry fills: the first
        amendment of a pending order that does not keep its priority wakes it up. It also shrinks a persistent stop as its take
        profit fills, and takes a stop-loss out of the book to wait for liquidity: then nothing follows.">
        <field name="origin" id="1" type="origin"/>
        <field name="orderId" id="2" type="uint64"/>
        <field name="account" id="3" type="uint64"/>
        <field name="accountSequence" id="4" type="int64"/>
        <field name="instrumentSequence" id="5" type="int64"/>
        <field name="oldPrice" id="6" type="int64"/>
        <field name="oldLeaves" id="7" type="int64"/>
        <field name="newPrice" id="8" type="int64"/>
        <field name="newLeaves" id="9" type="int64"/>
        <field name="newQuantity" id="10" type="int64" description="Total, filled part included"/>
        <field name="available" id="11" type="int64" description="Of the held asset, after"/>
        <field name="held" id="12" type="int64" description="Of the held asset, after"/>
        <field name="instrumentId" id="13" type="uint32"/>
        <field name="side" id="14" type="Side"/>
        <field name="priorityKept" id="15" type="BooleanType"/>
        <field name="oldDisplayed" id="16" type="int64" sinceVersion="1" presence="optional"
               description="Iceberg: what leaves the level oldPrice; null: oldLeaves"/>
        <field name="newDisplayed" id="17" type="int64" sinceVersion="1" presence="optional"
               description="Iceberg that keeps its priority: what is displayed now; null: newLeaves"/>
        <field name="newStopPrice" id="18" type="int64" sinceVersion="1" presence="optional"
               description="The order waits: for its trigger at this price, or with 0 for its turn. No level is touched (instrumentSequence 0),
            unless it is a stop-loss in the book of an auction"/>
    </sbe:message>
    <sbe:message name="OrderTerms" id="46" sinceVersion="1" description="Right behind OrderAccepted, if any of these is not 0">
        <field name="orderId" id="1" type="uint64"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="stopPrice" id="4" type="int64" description="Of a trailing stop: its first trigger price"/>
        <field name="displayQuantity" id="5" type="int64"/>
        <field name="expireTime" id="6" type="int64" description="GTD and DAY"/>
        <field name="quoteAmount" id="7" type="int64"/>
        <field name="trailingOffset" id="8" type="int64"/>
        <field name="linkedOrderId" id="9" type="uint64" description="OCO: the other leg"/>
        <field name="trailingRate" id="10" type="int32"/>
        <field name="listId" id="11" type="uint64" sinceVersion="4" presence="optional"
               description="Of an order of a NewOrderList: the id of its first order"/>
        <field name="listType" id="12" type="ListType" sinceVersion="4" presence="optional"/>
        <field name="listSize" id="13" type="uint8" sinceVersion="4" presence="optional" description="2 or 3 orders, with consecutive ids"/>
        <field name="clientListId" id="14" type="clientOrderId" sinceVersion="4"/>
    </sbe:message>
    <sbe:message name="OrderTriggered" id="47" sinceVersion="1" description="A waiting order enters the market: Trade, OrderRested
        or OrderCancelled follow, as after OrderAccepted, unless it has to wait for liquidity or for the end of a halt">
        <field name="orderId" id="1" type="uint64"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="stopPrice" id="4" type="int64" description="The trigger price, where a trailing stop's had come to"/>
        <field name="price" id="5" type="int64" description="Limit or protection price from now on"/>
        <field name="available" id="6" type="int64" description="Of the held asset, after"/>
        <field name="held" id="7" type="int64" description="Of the held asset, after"/>
        <field name="instrumentId" id="8" type="uint32"/>
        <field name="side" id="9" type="Side"/>
    </sbe:message>
    <sbe:message name="OrderRefilled" id="48" sinceVersion="1" description="An iceberg's displayed part was used up: the next one
        joins the back of its price level">
        <field name="orderId" id="1" type="uint64"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="price" id="3" type="int64"/>
        <field name="quantity" id="4" type="int64" description="Displayed from now on"/>
        <field name="instrumentId" id="5" type="uint32"/>
        <field name="side" id="6" type="Side"/>
    </sbe:message>
    <sbe:message name="OrderReduced" id="49" sinceVersion="1" description="The exchange took open quantity off an order that stays
        open: self-trade prevention (decrement), or reduce-only">
        <field name="origin" id="1" type="origin"/>
        <field name="orderId" id="2" type="uint64"/>
        <field name="account" id="3" type="uint64"/>
        <field name="accountSequence" id="4" type="int64"/>
        <field name="instrumentSequence" id="5" type="int64" description="0: it does not rest, the book is unchanged"/>
        <field name="price" id="6" type="int64"/>
        <field name="quantity" id="7" type="int64" description="Taken off"/>
        <field name="displayedQuantity" id="8" type="int64" description="Of it, off its price level; 0 if it does not rest"/>
        <field name="leaves" id="9" type="int64" description="Open quantity after, above 0"/>
        <field name="available" id="10" type="int64" description="Of the held asset, after the release"/>
        <field name="held" id="11" type="int64" description="Of the held asset, after the release"/>
        <field name="instrumentId" id="12" type="uint32"/>
        <field name="side" id="13" type="Side"/>
        <field name="reason" id="14" type="CancelReason"/>
    </sbe:message>
    <sbe:message name="AuctionUncrossed" id="50" sinceVersion="1" description="A call auction's result; its trades follow, all at
        its price">
        <field name="instrumentSequence" id="1" type="int64"/>
        <field name="price" id="2" type="int64" description="0: nothing crosses"/>
        <field name="volume" id="3" type="int64"/>
        <field name="surplus" id="4" type="int64" description="Buy quantity less sell quantity at that price"/>
        <field name="instrumentId" id="5" type="uint32"/>
    </sbe:message>

    <!-- 60 to 69: firms, fees and market makers -->
    <sbe:message name="SubAccountChanged" id="60" sinceVersion="5" description="Renamed, or created: then right behind its first
        AccountChanged">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="masterAccount" id="3" type="uint64"/>
        <field name="name" id="4" type="accountName"/>
    </sbe:message>
    <sbe:message name="VolumeTierChanged" id="61" sinceVersion="5">
        <field name="origin" id="1" type="origin"/>
        <field name="minVolume" id="2" type="int64" description="0: the tier is not earned by volume"/>
        <field name="assetId" id="3" type="uint16" description="Another than before: all volumes begin anew"/>
        <field name="feeTier" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="MarketFeesChanged" id="62" sinceVersion="5">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="makerRate" id="3" type="int32" description="Parts per million"/>
        <field name="takerRate" id="4" type="int32" description="Parts per million"/>
        <field name="feeTier" id="5" type="uint8"/>
        <field name="enabled" id="6" type="BooleanType" description="FALSE: removed, and the rates are 0"/>
    </sbe:message>
    <sbe:message name="FeeTierEarned" id="63" sinceVersion="5" description="The daily review has given a firm another tier">
        <field name="account" id="1" type="uint64" description="The master account"/>
        <field name="volume" id="2" type="int64" description="Of the 30 UTC days before this one"/>
        <field name="feeTier" id="3" type="uint8" description="255: none"/>
    </sbe:message>
    <sbe:message name="MakerProtectionChanged" id="64" sinceVersion="5" description="It was set, or it has fired: then the cancels of
        the quotes follow">
        <field name="origin" id="1" type="origin" description="Zeros if it has fired"/>
        <field name="account" id="2" type="uint64"/>
        <field name="accountSequence" id="3" type="int64"/>
        <field name="quantity" id="4" type="int64" description="0: off"/>
        <field name="windowNs" id="5" type="int64"/>
        <field name="freezeNs" id="6" type="int64"/>
        <field name="frozenUntil" id="7" type="int64" description="0: it was set. Else cluster time, ns; 2^63 - 1: until it is set again"/>
        <field name="instrumentId" id="8" type="uint32"/>
    </sbe:message>
    <sbe:message name="CapacityChanged" id="65" sinceVersion="7">
        <field name="origin" id="1" type="origin"/>
        <field name="limits" id="2" type="resourceCounts" description="All limits after the change"/>
        <field name="usage" id="3" type="resourceCounts" description="What the exchange holds, which may exceed a limit"/>
        <field name="reason" id="4" type="reasonText"/>
    </sbe:message>

    <!-- 70 to 79: the life of instruments and assets -->
    <sbe:message name="ListingChanged" id="70" sinceVersion="8" description="InstrumentStatusChanged follows; after a delisting,
        so do the cancels of the instrument's orders">
        <field name="origin" id="1" type="origin" description="Zeros if the opening time has come"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="openTime" id="3" type="int64" description="ANNOUNCED: cluster time (ns), or 0 for when told; 0 otherwise"/>
        <field name="openingAuctionNs" id="4" type="int64" description="ANNOUNCED: 0 if it opens without an auction; 0 otherwise"/>
        <field name="instrumentId" id="5" type="uint32"/>
        <field name="listing" id="6" type="ListingState"/>
        <field name="reason" id="7" type="reasonText"/>
    </sbe:message>
    <sbe:message name="InstrumentTermsChanged" id="71" sinceVersion="8" description="Follows the cancels of the orders that do not
        fit. The last price stays as it is, even if it is not on the new tick">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentSequence" id="2" type="int64"/>
        <field name="tickSize" id="3" type="int64"/>
        <field name="lotSize" id="4" type="int64"/>
        <field name="minNotional" id="5" type="int64" description="Smallest value of a new order, a quote amount"/>
        <field name="instrumentId" id="6" type="uint32"/>
        <field name="reason" id="7" type="reasonText"/>
    </sbe:message>
    <sbe:message name="AssetChanged" id="72" sinceVersion="8">
        <field name="origin" id="1" type="origin"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="displayName" id="3" type="labelText" description="May be empty"/>
        <field name="scale" id="4" type="uint32" description="Coins in one listed unit"/>
        <field name="decimals" id="5" type="uint8" description="Of deposits and withdrawals"/>
        <field name="reason" id="6" type="reasonText"/>
    </sbe:message>

    <!-- 80 to 89: a firm's back end -->
    <sbe:message name="BackEndChanged" id="80" sinceVersion="9" description="Follows the AccountChanged or ApiKeyChanged of the
        same command, if that has one">
        <field name="origin" id="1" type="origin"/>
        <field name="account" id="2" type="uint64"/>
        <field name="apiKeyId" id="3" type="uint64" description="0 unless a key has changed"/>
        <field name="change" id="4" type="BackEndChange"/>
        <field name="text" id="5" type="reasonText" description="The back end's id of the account or key, or the reason of a block"/>
    </sbe:message>
</sbe:messageSchema>
