<?xml version="1.0" encoding="UTF-8"?>
<!--
  Types shared by every schema family of the exchange. Included by the other files of this folder.

  Units used everywhere
    price     int64, quote units per one base unit, 8 decimals: 100.5 is 10050000000. Zero means "no price".
    quantity  int64, base units, 8 decimals. Never negative.
    amount    int64, units of the named asset, 8 decimals. Signed where the field says so.
    time      int64, nanoseconds since 1970-01-01T00:00:00Z, the cluster's clock (never goes backwards).
    rate      int32, parts per million: 1000 is 0.1 %. A negative maker rate is a rebate.
  Enumerations travel as uint8 or uint16. Values are never reused; a receiver answers a value it does not know with a
  reject (commands) or ignores the message's unknown aspect (feeds). The null value (255 or 65535) means "not given".
-->
<types package="io.unidatum.exchange.sbe.common">
    <composite name="messageHeader" description="Standard SBE header before every message">
        <type name="blockLength" primitiveType="uint16" description="Length of the fixed block that follows"/>
        <type name="templateId" primitiveType="uint16" description="The message's id within its schema"/>
        <type name="schemaId" primitiveType="uint16" description="1 order entry, 2 events, 3 market data, 4 snapshot, 5 session, 6 public data, 7 traders.xml"/>
        <type name="version" primitiveType="uint16" description="Schema version the sender encoded with"/>
    </composite>
    <composite name="groupSizeEncoding" description="Standard header of a repeating group">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="commandHeader" description="First field of every command">
        <type name="requestIdHigh" primitiveType="int64"
              description="Upper 64 bits of the random 128-bit request id that makes the command idempotent"/>
        <type name="requestIdLow" primitiveType="int64" description="Lower 64 bits of the request id"/>
        <type name="account" primitiveType="uint64"
              description="Account the command acts for; 0 for administration that concerns no account"/>
        <type name="actor" primitiveType="uint64"
              description="Who acts within the account: the API key's id, 0 for the operator or a demo request"/>
        <type name="connectionId" primitiveType="uint64"
              description="Logical connection that cancel-on-disconnect watches; 0 for none"/>
        <type name="validUntil" primitiveType="int64"
              description="Cluster time (ns) after which the command must not take effect; at most 30 s ahead"/>
    </composite>
    <composite name="origin" description="Which command caused an event; zeros when the exchange itself did">
        <type name="requestIdHigh" primitiveType="int64" description="Upper 64 bits of the command's request id"/>
        <type name="requestIdLow" primitiveType="int64" description="Lower 64 bits of the command's request id"/>
        <type name="actor" primitiveType="uint64" description="The command's actor"/>
    </composite>
    <composite name="hash256" description="32 bytes: an Ed25519 public key, a chain transaction id, a reference">
        <type name="w0" primitiveType="int64" description="Bytes 0 to 7, little-endian"/>
        <type name="w1" primitiveType="int64" description="Bytes 8 to 15, little-endian"/>
        <type name="w2" primitiveType="int64" description="Bytes 16 to 23, little-endian"/>
        <type name="w3" primitiveType="int64" description="Bytes 24 to 31, little-endian"/>
    </composite>

    <type name="clientOrderId" primitiveType="char" length="36" characterEncoding="US-ASCII"
          description="Client's own id, up to 36 printable ASCII characters, zero padded; all zeros when not given"/>
    <type name="assetName" primitiveType="char" length="8" characterEncoding="US-ASCII"
          description="Upper-case letters and digits, zero padded: DEC"/>
    <type name="symbolName" primitiveType="char" length="20" characterEncoding="US-ASCII"
          description="BASE/QUOTE, zero padded: DEC/USD"/>
    <type name="reasonText" primitiveType="char" length="64" characterEncoding="US-ASCII"
          description="An operator's reason, printable ASCII, zero padded"/>
    <type name="chainAddress" primitiveType="char" length="64" characterEncoding="US-ASCII"
          description="An address on an asset's chain: letters and digits, zero padded"/>
    <type name="consumerName" primitiveType="char" length="16" characterEncoding="US-ASCII"
          description="A consumer of the journal: lower-case letters, digits and hyphens, zero padded: ledger"/>

    <type name="accountName" primitiveType="char" length="64" characterEncoding="UTF-8"
          description="Printable text, padded with zeros; ASCII before encoding version 9"/>
    <type name="labelText" primitiveType="char" length="64" characterEncoding="UTF-8"
          description="A short name for people to read: printable text, padded with zeros"/>
    <type name="paymentText" primitiveType="char" length="280" characterEncoding="UTF-8"
          description="Printable text, padded with zeros. It holds a name of 70 characters in any script, or a remittance
          text of 140 characters in a European one"/>
    <type name="networkList" primitiveType="char" length="64" characterEncoding="US-ASCII"
          description="Addresses and networks, separated by commas, zero padded: 203.0.113.7,2001:db8::/48; all zeros for all"/>

    <enum name="Side" encodingType="uint8">
        <validValue name="BUY">1</validValue>
        <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8" description="3 to 7 wait for the last price; they need encoding version 2">
        <validValue name="LIMIT">1</validValue>
        <validValue name="MARKET">2</validValue>
        <validValue name="STOP" description="A market order once the last price is stopPrice or worse">3</validValue>
        <validValue name="STOP_LIMIT" description="A limit order once the last price is stopPrice or worse">4</validValue>
        <validValue name="TAKE_PROFIT" description="A market order once the last price is stopPrice or better">5</validValue>
        <validValue name="TAKE_PROFIT_LIMIT" description="A limit order once the last price is stopPrice or better">6</validValue>
        <validValue name="TRAILING_STOP" description="A stop whose price follows the last price at a distance">7</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="3 to 5 need encoding version 2">
        <validValue name="GTC" description="Good till cancelled">1</validValue>
        <validValue name="IOC" description="Immediate or cancel">2</validValue>
        <validValue name="FOK" description="Fill or kill: all at once, or nothing">3</validValue>
        <validValue name="GTD" description="Good till date: open until expireTime">4</validValue>
        <validValue name="DAY" description="Open until the end of the UTC day">5</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8"
          description="What happens when an order would trade with one of its own firm">
        <validValue name="CANCEL_NEWEST" description="The default: the incoming remainder is cancelled">1</validValue>
        <validValue name="CANCEL_OLDEST" description="The resting order is cancelled; the incoming one goes on">2</validValue>
        <validValue name="CANCEL_BOTH" description="The resting order and the incoming remainder are cancelled">3</validValue>
        <validValue name="DECREMENT_AND_CANCEL"
                    description="Both lose the smaller open quantity without a trade; what has none left is cancelled">4</validValue>
    </enum>
    <set name="OrderFlags" encodingType="uint16" description="They need encoding version 2">
        <choice name="postOnly" description="Reject instead of taking liquidity">0</choice>
        <choice name="reduceOnly" description="Never increase the position">1</choice>
        <choice name="massQuote" description="Placed by MassQuote; not accepted in a command">2</choice>
        <choice name="rejectIfTriggered" description="WOULD_TRIGGER instead of triggering at once; needs encoding version 7">3</choice>
        <choice name="pending" description="Waits for the entry of its list to fill; not accepted in a command">4</choice>
        <choice name="persistent" description="Of a stop: it shrinks as its take profit fills, and stays if that is cancelled; needs encoding version 9">5</choice>
        <choice name="keepOnDisconnect" description="Cancel-on-disconnect leaves it open; needs encoding version 9">6</choice>
        <choice name="interrupted" description="Triggered, then stopped by the price collar; only in snapshots">7</choice>
        <choice name="standby" description="A triggered stop that stays out of the order book; only in snapshots">8</choice>
        <choice name="reportLevels" description="Of a mass quote: report each level's result and order id; needs encoding version 11">9</choice>
        <choice name="skipCrossing" description="Of a mass quote: skip levels that would trade, and withdraw the old quotes even if
            the new ones are refused. Implies postOnly and reportLevels; needs encoding version 11">10</choice>
        <choice name="shrinks" description="Of the stop of a pair: it shrinks as its take profit fills; needs encoding version 14">11</choice>
    </set>
    <enum name="OrderStatus" encodingType="uint8">
        <validValue name="NEW">1</validValue>
        <validValue name="PARTIALLY_FILLED">2</validValue>
        <validValue name="FILLED">3</validValue>
        <validValue name="CANCELLED">4</validValue>
        <validValue name="REJECTED">5</validValue>
        <validValue name="EXPIRED">6</validValue>
    </enum>
    <enum name="CancelReason" encodingType="uint8">
        <validValue name="USER">1</validValue>
        <validValue name="IOC_REMAINDER" description="Immediate-or-cancel quantity that found no match">2</validValue>
        <validValue name="NO_LIQUIDITY" description="Market order: the other side of the book is used up">3</validValue>
        <validValue name="PROTECTION_PRICE" description="Market order: the next price is beyond its band">4</validValue>
        <validValue name="SELF_TRADE" description="Self-trade prevention">5</validValue>
        <validValue name="OPERATOR" description="Cancelled by an operator or an instrument's status">6</validValue>
        <validValue name="EXPIRED" description="Time in force ended">7</validValue>
        <validValue name="DISCONNECT" description="Cancel-on-disconnect: its logical connection was lost or closed">8</validValue>
        <validValue name="FILL_OR_KILL" description="It could not be filled at once and whole">9</validValue>
        <validValue name="POST_ONLY" description="Once triggered, it would have taken liquidity">10</validValue>
        <validValue name="REDUCE_ONLY" description="There is no position left for it to reduce">11</validValue>
        <validValue name="PRICE_COLLAR" description="The next trade would be outside the collar; the instrument halts">12</validValue>
        <validValue name="OCO" description="The other leg traded, was triggered or was cancelled">13</validValue>
        <validValue name="KILL_SWITCH" description="The account's kill switch">14</validValue>
        <validValue name="DEAD_MAN" description="The account's dead-man timer ran out">15</validValue>
        <validValue name="MASS_QUOTE" description="Replaced by a later mass quote">16</validValue>
        <validValue name="MASS_CANCEL">17</validValue>
        <validValue name="OTO" description="Its entry ended without waking it; or, of an entry, its exit traded, was triggered or ended">18</validValue>
        <validValue name="MAKER_PROTECTION" description="The account's quotes were filled faster than its protection allows">19</validValue>
        <validValue name="DELISTED" description="Its instrument was delisted">20</validValue>
        <validValue name="MARKET_CHANGED" description="It does not fit its instrument's new tick or lot">21</validValue>
        <validValue name="RECOVERY" description="A restore or takeover may have lost its cancel or its fills; needs encoding version 14">22</validValue>
    </enum>
    <enum name="InstrumentStatus" encodingType="uint8">
        <validValue name="OPEN">1</validValue>
        <validValue name="HALTED" description="New and amended orders are refused; cancels are accepted">2</validValue>
        <validValue name="POST_ONLY" description="Only orders that rest without trading">3</validValue>
        <validValue name="CANCEL_ONLY" description="Cancels, and reductions in place">4</validValue>
        <validValue name="AUCTION" description="Orders are collected without matching until the call auction">5</validValue>
    </enum>
    <enum name="ListingState" encodingType="uint8" description="An instrument that is not LISTED has the status HALTED">
        <validValue name="ANNOUNCED" description="It has not opened yet">1</validValue>
        <validValue name="LISTED">2</validValue>
        <validValue name="DELISTED" description="Its orders are cancelled, and only its history remains">3</validValue>
    </enum>
    <enum name="AccountStatus" encodingType="uint8">
        <validValue name="ACTIVE">1</validValue>
        <validValue name="BLOCKED" description="New and amended orders are refused; cancels are accepted">2</validValue>
        <validValue name="CLOSED" description="Refused whatever a blocked account is; needs encoding version 12">3</validValue>
    </enum>
    <enum name="Role" encodingType="uint8" description="What an authenticated public key may do">
        <validValue name="OPERATOR" description="Administration, adjustments, halts; not trading">1</validValue>
        <validValue name="GATEWAY" description="Trading commands for any account">2</validValue>
        <validValue name="ADAPTER" description="Deposits, the ends of withdrawals, acknowledgement of the journal, a back end's accounts">3</validValue>
        <validValue name="NODE" description="A cluster node's own reports; needs encoding version 3">4</validValue>
        <validValue name="ACCOUNTS" description="Opens people's accounts, makes and ends their keys; needs encoding version 5">5</validValue>
    </enum>
    <set name="ApiPermissions" encodingType="uint16">
        <choice name="read" description="Orders, balances, private streams">0</choice>
        <choice name="trade" description="New, amend, cancel">1</choice>
        <choice name="withdraw" description="Withdrawals">2</choice>
    </set>
    <enum name="KeyOwner" encodingType="uint8" description="Who has created an API key">
        <validValue name="OPERATOR">1</validValue>
        <validValue name="CUSTOMER" description="The customer, through the accounts service. Sessions are such keys too">2</validValue>
        <validValue name="BACK_END" description="A firm's back end, through the ledger adapter">3</validValue>
    </enum>
    <enum name="BalanceChangeKind" encodingType="uint8">
        <validValue name="DEPOSIT">1</validValue>
        <validValue name="ADJUSTMENT" description="An operator's audited correction, either sign">2</validValue>
        <validValue name="WITHDRAWAL" description="Never written: WithdrawalEnded says it all">3</validValue>
        <validValue name="TRANSFER" description="Within a firm, or by MoveFunds: two events of one command, the debit first">4</validValue>
    </enum>
    <enum name="TradeKind" encodingType="uint8">
        <validValue name="CONTINUOUS">1</validValue>
        <validValue name="AUCTION" description="Both sides rested and pay their maker rate">2</validValue>
    </enum>
    <enum name="ConnectionState" encodingType="uint8">
        <validValue name="OPEN" description="In a command: opens it, or resumes it and supersedes the session before">1</validValue>
        <validValue name="LOST" description="The grace period runs; at its end the connection's orders are cancelled">2</validValue>
        <validValue name="CLOSED" description="Logged out: the connection's orders are cancelled at once">3</validValue>
    </enum>
    <enum name="OrderPlace" encodingType="uint8" description="Where an open order stands">
        <validValue name="BOOK">1</validValue>
        <validValue name="WAITING" description="For its trigger">2</validValue>
        <validValue name="TRIGGERED" description="In the queue of those whose turn comes next">3</validValue>
        <validValue name="PENDING" description="Waits for the entry of its list to fill">4</validValue>
        <validValue name="STANDBY" description="A triggered stop-loss that waits for liquidity within its price">5</validValue>
    </enum>
    <enum name="ListType" encodingType="uint8" description="How the orders of a list depend on each other">
        <validValue name="OCO" description="A pair: one cancels the other">1</validValue>
        <validValue name="OTO" description="An entry, and an order or a pair that wakes up once the entry is filled whole">2</validValue>
        <validValue name="BRACKET" description="An entry, and one or two exits that wake up and grow with each of its fills">3</validValue>
    </enum>
    <enum name="WithdrawalState" encodingType="uint8">
        <validValue name="HELD" description="Amount and fee are held until its end is known">1</validValue>
        <validValue name="COMPLETED" description="Paid on chain: amount and fee have left the account">2</validValue>
        <validValue name="FAILED" description="It will never be paid: what was held is available again">3</validValue>
    </enum>
    <enum name="SpendingPeriod" encodingType="uint8" description="After which an API key may spend its limit again; UTC">
        <validValue name="HOUR">1</validValue>
        <validValue name="DAY">2</validValue>
        <validValue name="WEEK" description="Begins on Monday">3</validValue>
        <validValue name="TOTAL" description="Never again">4</validValue>
    </enum>
    <composite name="resourceCounts" description="A number for each kind of state that customers can grow">
        <type name="orders" primitiveType="int64" description="Open orders, including stops, quotes and the orders of lists"/>
        <type name="accounts" primitiveType="int64" description="Accounts, including sub-accounts and the reserved accounts"/>
        <type name="balances" primitiveType="int64" description="Non-zero balances, one for each account and asset"/>
        <type name="positions" primitiveType="int64" description="Pairs of account and instrument with a position, risk limits or maker protection"/>
        <type name="apiKeys" primitiveType="int64" description="API keys, including disabled keys and those of sessions"/>
        <type name="spendingLimits" primitiveType="int64" description="Spending limits, one for each API key and asset"/>
        <type name="connections" primitiveType="int64" description="Logical connections"/>
        <type name="withdrawals" primitiveType="int64" description="Open withdrawals"/>
        <type name="requests" primitiveType="int64" description="Remembered requests, which all have the same size"/>
        <type name="depositIds" primitiveType="int64" description="Ids of recent deposits. The ledger has the older ones"/>
    </composite>
    <enum name="SpaceState" encodingType="uint8" description="Of a node's disk">
        <validValue name="AMPLE">1</validValue>
        <validValue name="SCARCE" description="Past the high-water mark of the journal's disk">2</validValue>
    </enum>
    <enum name="BooleanType" encodingType="uint8">
        <validValue name="FALSE">0</validValue>
        <validValue name="TRUE">1</validValue>
    </enum>
</types>
