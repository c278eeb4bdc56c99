<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  A snapshot of the state machine, and so a state image for readers of the journal. Schema id 4, little-endian.

  Order of messages: SnapshotHeader; CapacityState; then in this order and each sorted as stated: FeeTierState, AssetState,
  InstrumentState (by id), PrincipalState (by key), AccountState (by id), ApiKeyState (by id), BalanceState (by account,
  asset), OrderState (by instrument: bids then asks, best price first, then queue order; then those that wait for their
  trigger by order id; then the triggered in the order of their queue; then those on standby, and the pending, each by
  order id), DepositState (by sequence, id), RequestState (by the
  tick of 2^20 ns that validUntil lies in; within one in the order of the machine's list, which restoring them in this order
  makes anew), PositionState (by account, instrument), OpenConnectionState (by account, id), WithdrawalRulesState (by asset),
  WithdrawalCounterState, OpenWithdrawalState (by id), WithdrawalDayState (by account, asset), RetentionState, ConsumerState
  (by name), JournalCheckpointState (oldest first), JournalSpaceState (by member), SpendingLimitState (by key, asset),
  ChargedOrderState, ListedOrderState (both by account, order), VolumeTierState (by tier), MarketFeesState (by instrument,
  tier), FirmVolumeState (by account), VolumeDayState (by account, day), MakerProtectionState (by account, instrument),
  MakerFillState (by account, instrument, slot), FirmTimerState (by account), SenderState (by epoch), SenderOutcomeState (by
  epoch, number), PurgeState (in the order of their turns), BackEndAccountState (by account); SnapshotEnd. One message is
  one Aeron fragment; all are fixed blocks.
  Until encoding version 3 is switched on, snapshots are written as version 2: without what schema version 2 added. Version 4,
  with what schema version 3 added, comes with encoding version 5; version 5 with encoding version 7, 6 with 8, 7 with 9,
  8 with 10, 9 with 11, 10 with 12, and 11 with 14.
  The state hash, algorithm 1, is ChainHash over all messages from SnapshotHeader up to SnapshotEnd, not included, starting
  from 0; SnapshotEnd carries it as the checksum.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.unidatum.exchange.sbe.snapshot" id="4" version="10" semanticVersion="1.10"
                   description="Snapshot" byteOrder="littleEndian" headerType="messageHeader">
    <xi:include href="common-types.xml"/>

    <sbe:message name="SnapshotHeader" id="1">
        <field name="snapshotVersion" id="1" type="uint16" description="2 to 6; 1 is read, too"/>
        <field name="encodingVersion" id="2" type="uint16" description="In which events are written now"/>
        <field name="initialised" id="3" type="BooleanType" description="Genesis has been applied"/>
        <field name="lastSequence" id="4" type="int64" description="Last event of the journal that is part of this state"/>
        <field name="chainHash" id="5" type="int64" description="Hash over all journal frames up to that event"/>
        <field name="journalPosition" id="6" type="int64" description="Journal position just behind that event's frame"/>
        <field name="time" id="7" type="int64" description="Cluster time of the last command, ns"/>
        <field name="nextOrderId" id="8" type="uint64"/>
        <field name="nextTradeId" id="9" type="uint64"/>
        <field name="clusterName" id="10" type="reasonText"/>
    </sbe:message>
    <sbe:message name="FeeTierState" id="2">
        <field name="feeTier" id="1" type="uint8"/>
        <field name="makerRate" id="2" type="int32" description="Parts per million"/>
        <field name="takerRate" id="3" type="int32" description="Parts per million"/>
    </sbe:message>
    <sbe:message name="AssetState" id="3">
        <field name="assetId" id="1" type="uint16"/>
        <field name="name" id="2" type="assetName"/>
        <field name="displayName" id="3" type="labelText" sinceVersion="9"/>
        <field name="scale" id="4" type="uint32" sinceVersion="9" description="Not given: 1"/>
        <field name="decimals" id="5" type="uint8" sinceVersion="9" description="Not given: 8"/>
    </sbe:message>
    <sbe:message name="InstrumentState" id="4">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="symbol" id="2" type="symbolName"/>
        <field name="baseAsset" id="3" type="uint16"/>
        <field name="quoteAsset" id="4" type="uint16"/>
        <field name="tickSize" id="5" type="int64"/>
        <field name="lotSize" id="6" type="int64"/>
        <field name="maxOrderQuantity" id="7" type="int64"/>
        <field name="protectionBand" id="8" type="int32"/>
        <field name="status" id="9" type="InstrumentStatus"/>
        <field name="instrumentSequence" id="10" type="int64"/>
        <field name="lastPrice" id="11" type="int64" description="0: never traded"/>
        <field name="statusUntil" id="12" type="int64" sinceVersion="1" description="Cluster time of the next change by itself; 0: none"/>
        <field name="haltDurationNs" id="13" type="int64" sinceVersion="1"/>
        <field name="auctionDurationNs" id="14" type="int64" sinceVersion="1"/>
        <field name="collar" id="15" type="int32" sinceVersion="1"/>
        <field name="ownStatus" id="16" type="InstrumentStatus" sinceVersion="9"
               description="The status that applies once the instrument accepts orders again. Until then, status is CANCEL_ONLY"/>
        <field name="minNotional" id="17" type="int64" sinceVersion="9" description="Not given: 0.00001"/>
        <field name="listing" id="18" type="ListingState" sinceVersion="9"
               description="Not given: LISTED. The opening time of an ANNOUNCED instrument is statusUntil"/>
        <field name="openingAuctionNs" id="19" type="int64" sinceVersion="9" description="ANNOUNCED; 0 otherwise"/>
        <field name="statusAfterHalt" id="20" type="InstrumentStatus" sinceVersion="9"
               description="What the end of the general halt restores; null if the instrument is not part of one"/>
        <field name="durationAfterHaltNs" id="21" type="int64" sinceVersion="9" description="What was left of that status; 0: no end"/>
        <field name="keepsStatus" id="22" type="BooleanType" sinceVersion="9"
               description="A general halt has restored or spared its status, so OPEN for every instrument passes it over"/>
        <field name="referencePrice" id="23" type="int64" sinceVersion="10"
               description="Market orders stay within one protection band of it; 0: never traded"/>
    </sbe:message>
    <sbe:message name="PrincipalState" id="5">
        <field name="publicKey" id="1" type="hash256"/>
        <field name="role" id="2" type="Role"/>
        <field name="enabled" id="3" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="AccountState" id="6">
        <field name="account" id="1" type="uint64"/>
        <field name="accountSequence" id="2" type="int64"/>
        <field name="status" id="3" type="AccountStatus"/>
        <field name="feeTier" id="4" type="uint8"/>
        <field name="maxOpenOrders" id="5" type="uint32"/>
        <field name="maxOrdersPerSecond" id="6" type="uint32"/>
        <field name="rateWindowStart" id="7" type="int64" description="Cluster time (ns) at which the current second began"/>
        <field name="rateWindowCount" id="8" type="uint32" description="Orders counted in it"/>
        <field name="maxOrderQuantity" id="9" type="int64" sinceVersion="1"/>
        <field name="maxOrderNotional" id="10" type="int64" sinceVersion="1"/>
        <field name="maxPosition" id="11" type="int64" sinceVersion="1"/>
        <field name="deadManTimeout" id="12" type="int64" sinceVersion="1" description="ns; 0: off"/>
        <field name="deadManDeadline" id="13" type="int64" sinceVersion="1" description="Cluster time, ns; 0: off"/>
        <field name="masterAccount" id="14" type="uint64" sinceVersion="5" description="0: it is no sub-account"/>
        <field name="name" id="15" type="accountName" sinceVersion="5"/>
    </sbe:message>
    <sbe:message name="ApiKeyState" id="7">
        <field name="apiKeyId" id="1" type="uint64"/>
        <field name="account" id="2" type="uint64"/>
        <field name="generation" id="3" type="uint32"/>
        <field name="permissions" id="4" type="ApiPermissions"/>
        <field name="enabled" id="5" type="BooleanType"/>
        <field name="expireTime" id="6" type="int64" sinceVersion="3" description="0: never"/>
        <field name="networks" id="7" type="networkList" sinceVersion="3"/>
        <field name="owner" id="8" type="KeyOwner" sinceVersion="10" description="Null if the key is older than encoding version 14"/>
    </sbe:message>
    <sbe:message name="BalanceState" id="8">
        <field name="account" id="1" type="uint64"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="available" id="3" type="int64"/>
        <field name="held" id="4" type="int64"/>
    </sbe:message>
    <sbe:message name="OrderState" id="9">
        <field name="orderId" id="1" type="uint64"/>
        <field name="account" id="2" type="uint64"/>
        <field name="instrumentId" id="3" type="uint32"/>
        <field name="side" id="4" type="Side"/>
        <field name="orderType" id="5" type="OrderType"/>
        <field name="timeInForce" id="6" type="TimeInForce"/>
        <field name="selfTradePrevention" id="7" type="SelfTradePrevention"/>
        <field name="flags" id="8" type="OrderFlags"/>
        <field name="price" id="9" type="int64"/>
        <field name="quantity" id="10" type="int64" description="Total, filled part included"/>
        <field name="leaves" id="11" type="int64" description="Open quantity"/>
        <field name="makerRate" id="12" type="int32"/>
        <field name="takerRate" id="13" type="int32"/>
        <field name="makerNotional" id="14" type="int64" description="Quote amount filled as maker so far"/>
        <field name="takerNotional" id="15" type="int64" description="Quote amount filled as taker so far"/>
        <field name="fee" id="16" type="int64" description="Quote amount charged so far, less rebates; signed"/>
        <field name="hold" id="17" type="int64" description="Part of the account's held balance that is this order's"/>
        <field name="acceptedTime" id="18" type="int64" description="Cluster time, ns"/>
        <field name="clientOrderId" id="19" type="clientOrderId"/>
        <field name="place" id="20" type="OrderPlace" sinceVersion="1"/>
        <field name="visible" id="21" type="int64" sinceVersion="1" description="Displayed part of leaves"/>
        <field name="displayQuantity" id="22" type="int64" sinceVersion="1" description="Iceberg; 0: none"/>
        <field name="stopPrice" id="23" type="int64" sinceVersion="1" description="Trigger price now; 0: none"/>
        <field name="trailingOffset" id="24" type="int64" sinceVersion="1"/>
        <field name="trailingPeak" id="25" type="int64" sinceVersion="1" description="Best last price since acceptance"/>
        <field name="expireTime" id="26" type="int64" sinceVersion="1" description="GTD and DAY; 0: none"/>
        <field name="linkedOrderId" id="27" type="uint64" sinceVersion="1" description="OCO: the other leg; 0: none"/>
        <field name="connectionId" id="28" type="uint64" sinceVersion="1" description="0: not cancelled on disconnect"/>
        <field name="trailingRate" id="29" type="int32" sinceVersion="1"/>
        <field name="publicId" id="30" type="int64" sinceVersion="8" description="Its id in the level 3 feed: the instrument
            sequence of its last OrderRested or OrderRefilled. 0 if it is not in the book. See also EncodingVersionChanged"/>
    </sbe:message>
    <sbe:message name="DepositState" id="10">
        <field name="depositId" id="1" type="hash256"/>
        <field name="sequence" id="2" type="int64" sinceVersion="7" description="The event that credited it or, for an older
            deposit, the one that switched encoding version 10 on"/>
    </sbe:message>
    <sbe:message name="RequestState" id="11" description="A remembered request and its outcome">
        <field name="requestIdHigh" id="1" type="int64"/>
        <field name="requestIdLow" id="2" type="int64"/>
        <field name="contentHash" id="3" type="int64"/>
        <field name="validUntil" id="4" type="int64"/>
        <field name="account" id="5" type="uint64"/>
        <field name="commandTemplateId" id="6" type="uint16"/>
        <field name="rejectReason" id="7" type="uint16"/>
        <field name="orderStatus" id="8" type="uint8"/>
        <field name="cancelReason" id="9" type="uint8"/>
        <field name="orderId" id="10" type="uint64"/>
        <field name="filledQuantity" id="11" type="int64"/>
        <field name="leavesQuantity" id="12" type="int64"/>
        <field name="filledNotional" id="13" type="int64"/>
        <field name="fee" id="14" type="int64"/>
        <field name="firstSequence" id="15" type="int64"/>
        <field name="lastSequence" id="16" type="int64"/>
        <field name="time" id="17" type="int64"/>
        <field name="reserveFirm" id="18" type="uint64" sinceVersion="7" description="The firm whose share of the reserve it uses; 0: none"/>
    </sbe:message>
    <sbe:message name="PositionState" id="12" sinceVersion="1" description="Where there is a position, a history or a limit">
        <field name="account" id="1" type="uint64"/>
        <field name="instrumentId" id="2" type="uint32"/>
        <field name="quantity" id="3" type="int64" description="Base bought less sold in this instrument; signed"/>
        <field name="cost" id="4" type="int64" description="Quote amount paid (long) or received (short) for it, 0 or more"/>
        <field name="realised" id="5" type="int64" description="Quote amount, signed, fees apart"/>
        <field name="hasLimits" id="6" type="BooleanType" description="The three below are its own"/>
        <field name="maxOrderQuantity" id="7" type="int64"/>
        <field name="maxOrderNotional" id="8" type="int64"/>
        <field name="maxPosition" id="9" type="int64"/>
    </sbe:message>
    <sbe:message name="OpenConnectionState" id="13" sinceVersion="1">
        <field name="account" id="1" type="uint64"/>
        <field name="connectionId" id="2" type="uint64"/>
        <field name="sessionId" id="3" type="uint64"/>
        <field name="gracePeriodNs" id="4" type="int64"/>
        <field name="deadline" id="5" type="int64" description="0: not lost"/>
        <field name="clusterSessionId" id="6" type="int64" description="Of the gateway that opened it"/>
    </sbe:message>
    <sbe:message name="WithdrawalRulesState" id="14" sinceVersion="2">
        <field name="assetId" id="1" type="uint16"/>
        <field name="fee" id="2" type="int64"/>
        <field name="minimum" id="3" type="int64"/>
        <field name="dailyLimit" id="4" type="int64"/>
        <field name="enabled" id="5" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="OpenWithdrawalState" id="15" sinceVersion="2">
        <field name="withdrawalId" id="1" type="uint64"/>
        <field name="account" id="2" type="uint64"/>
        <field name="assetId" id="3" type="uint16"/>
        <field name="amount" id="4" type="int64"/>
        <field name="fee" id="5" type="int64"/>
        <field name="time" id="6" type="int64" description="Of the request, cluster time, ns"/>
        <field name="address" id="7" type="chainAddress"/>
        <field name="beneficiary" id="8" type="paymentText" sinceVersion="9"/>
    </sbe:message>
    <sbe:message name="WithdrawalDayState" id="16" sinceVersion="2" description="What an account has asked for in the present UTC day">
        <field name="account" id="1" type="uint64"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="day" id="3" type="int64" description="Days since 1970-01-01"/>
        <field name="amount" id="4" type="int64" description="Of requests that have not failed"/>
    </sbe:message>
    <sbe:message name="ConsumerState" id="17" sinceVersion="2">
        <field name="consumer" id="1" type="consumerName"/>
        <field name="sequence" id="2" type="int64" description="Acknowledged"/>
        <field name="position" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="JournalCheckpointState" id="18" sinceVersion="2" description="Where the journal was at a time">
        <field name="time" id="1" type="int64" description="Cluster time, ns"/>
        <field name="sequence" id="2" type="int64"/>
        <field name="position" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="JournalSpaceState" id="19" sinceVersion="2">
        <field name="memberId" id="1" type="uint8"/>
        <field name="state" id="2" type="SpaceState"/>
    </sbe:message>
    <sbe:message name="RetentionState" id="21" sinceVersion="2" description="One">
        <field name="floorSequence" id="1" type="int64" description="Retention floor: the last event that nobody needs"/>
        <field name="floorPosition" id="2" type="int64" description="Journal position just behind its frame"/>
        <field name="marginNs" id="3" type="int64"/>
        <field name="scarceMembers" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="WithdrawalCounterState" id="22" sinceVersion="2" description="One">
        <field name="nextWithdrawalId" id="1" type="uint64"/>
    </sbe:message>
    <sbe:message name="SpendingLimitState" id="23" sinceVersion="4">
        <field name="apiKeyId" id="1" type="uint64"/>
        <field name="amount" id="2" type="int64"/>
        <field name="spent" id="3" type="int64" description="Counts until resetTime"/>
        <field name="reserved" id="4" type="int64" description="What the orders that are charged to it hold"/>
        <field name="resetTime" id="5" type="int64" description="Cluster time, ns"/>
        <field name="assetId" id="6" type="uint16"/>
        <field name="period" id="7" type="SpendingPeriod"/>
    </sbe:message>
    <sbe:message name="ChargedOrderState" id="24" sinceVersion="4" description="An open order that counts against a spending limit">
        <field name="orderId" id="1" type="uint64"/>
        <field name="apiKeyId" id="2" type="uint64"/>
    </sbe:message>
    <sbe:message name="ListedOrderState" id="25" sinceVersion="4" description="An open order of a NewOrderList">
        <field name="orderId" id="1" type="uint64"/>
        <field name="listId" id="2" type="uint64"/>
        <field name="promisedQuantity" id="3" type="int64" description="Of a first exit: what it holds for beyond what is awake"/>
        <field name="listType" id="4" type="ListType"/>
        <field name="listSize" id="5" type="uint8"/>
        <field name="clientListId" id="6" type="clientOrderId"/>
        <field name="exemptKey" id="7" type="uint64" sinceVersion="6" presence="optional"
               description="Of an exit that its entry pays for: the API key that placed it; 0 for none"/>
    </sbe:message>
    <sbe:message name="VolumeTierState" id="26" sinceVersion="5" description="One for each tier, once volumes are counted">
        <field name="minVolume" id="1" type="int64" description="0: not earned by volume"/>
        <field name="assetId" id="2" type="uint16"/>
        <field name="feeTier" id="3" type="uint8"/>
    </sbe:message>
    <sbe:message name="MarketFeesState" id="27" sinceVersion="5">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="makerRate" id="2" type="int32"/>
        <field name="takerRate" id="3" type="int32"/>
        <field name="feeTier" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="FirmVolumeState" id="28" sinceVersion="5" description="A firm that has a volume, or a tier to lose">
        <field name="account" id="1" type="uint64"/>
        <field name="reviewTime" id="2" type="int64" description="Cluster time (ns) of its next daily review"/>
        <field name="earnedTier" id="3" type="uint8" description="255: none"/>
    </sbe:message>
    <sbe:message name="VolumeDayState" id="29" sinceVersion="5">
        <field name="account" id="1" type="uint64"/>
        <field name="day" id="2" type="int64" description="Days since 1970-01-01"/>
        <field name="volume" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="MakerProtectionState" id="30" sinceVersion="5">
        <field name="account" id="1" type="uint64"/>
        <field name="quantity" id="2" type="int64"/>
        <field name="windowNs" id="3" type="int64"/>
        <field name="freezeNs" id="4" type="int64"/>
        <field name="frozenUntil" id="5" type="int64" description="0: it has not fired"/>
        <field name="instrumentId" id="6" type="uint32"/>
    </sbe:message>
    <sbe:message name="MakerFillState" id="31" sinceVersion="5" description="What quotes were filled for in a sixteenth of the window">
        <field name="account" id="1" type="uint64"/>
        <field name="slot" id="2" type="int64" description="Cluster time divided by that sixteenth, rounded up to whole ns"/>
        <field name="quantity" id="3" type="int64"/>
        <field name="instrumentId" id="4" type="uint32"/>
    </sbe:message>
    <sbe:message name="FirmTimerState" id="32" sinceVersion="6" description="An account whose dead-man
        timer covers its sub-accounts">
        <field name="account" id="1" type="uint64"/>
    </sbe:message>
    <sbe:message name="CapacityState" id="33" sinceVersion="7" description="Follows the header, so that a process can check its
        heap before it loads the rest">
        <field name="limits" id="1" type="resourceCounts"/>
        <field name="usage" id="2" type="resourceCounts" description="What this snapshot holds, which may exceed a limit"/>
        <field name="forgottenDepositSequence" id="3" type="int64" description="Ids of deposits up to this event may be in the
            ledger only; 0: none"/>
    </sbe:message>
    <sbe:message name="SenderState" id="34" sinceVersion="8" description="An epoch of a sender that numbers its commands">
        <field name="epoch" id="1" type="int64"/>
        <field name="publicKey" id="2" type="hash256" description="Of a gateway; zeros if the sender is an account"/>
        <field name="account" id="3" type="uint64" description="0 if the sender is a gateway"/>
        <field name="actor" id="4" type="uint64"/>
        <field name="oldestNumber" id="5" type="int64" description="Lower numbers are in doubt"/>
        <field name="lastUsed" id="6" type="int64" description="Cluster time, ns"/>
        <field name="window" id="7" type="uint32"/>
    </sbe:message>
    <sbe:message name="SenderOutcomeState" id="35" sinceVersion="8" description="The outcome of a number in a sender's window. A
        number without one was passed over. The last is the high-water mark">
        <field name="epoch" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="orderId" id="3" type="uint64"/>
        <field name="filledQuantity" id="4" type="int64"/>
        <field name="leavesQuantity" id="5" type="int64"/>
        <field name="filledNotional" id="6" type="int64"/>
        <field name="fee" id="7" type="int64"/>
        <field name="firstSequence" id="8" type="int64"/>
        <field name="lastSequence" id="9" type="int64"/>
        <field name="time" id="10" type="int64"/>
        <field name="rejectReason" id="11" type="uint16"/>
        <field name="orderStatus" id="12" type="uint8"/>
        <field name="cancelReason" id="13" type="uint8"/>
    </sbe:message>
    <sbe:message name="PurgeState" id="36" sinceVersion="8" description="An instrument whose orders are being cancelled in
        slices: those that have expired, and all on the covered sides. It accepts no orders meanwhile if a side is covered,
        and in encoding version 11">
        <field name="instrumentId" id="1" type="uint32"/>
        <field name="coversBuys" id="2" type="BooleanType" description="An operator's mass cancel covers its buy orders"/>
        <field name="coversSells" id="3" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="BackEndAccountState" id="37" sinceVersion="10" description="An account that a firm's back end has opened">
        <field name="account" id="1" type="uint64"/>
        <field name="blockId" id="2" type="int64" description="The back end's block; 0: none"/>
        <field name="onlyBlock" id="3" type="BooleanType" description="Whether lifting that block makes the account active"/>
    </sbe:message>
    <sbe:message name="SnapshotEnd" id="20">
        <field name="messageCount" id="1" type="int64" description="Messages before this one"/>
        <field name="checksum" id="2" type="int64" description="The state hash, algorithm 1"/>
    </sbe:message>
</sbe:messageSchema>
