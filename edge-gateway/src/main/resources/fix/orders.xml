<?xml version="1.0" encoding="UTF-8"?>
<!--
  The messages of the ports for orders and for drop copies, as a dictionary of QuickFIX. docs/developers/fix-api.md explains them.
  It also lists the descriptive fields of FIX 4.4, which a request may have in addition.
  Fields from 25100 on are the exchange's own.
-->
<fix type="FIX" major="4" minor="4" servicepack="0">
  <header>
    <field name="BeginString" required="Y"/>
    <field name="BodyLength" required="Y"/>
    <field name="MsgType" required="Y"/>
    <field name="SenderCompID" required="Y"/>
    <field name="SenderSubID" required="N"/>
    <field name="TargetCompID" required="Y"/>
    <field name="TargetSubID" required="N"/>
    <field name="MsgSeqNum" required="Y"/>
    <field name="SendingTime" required="Y"/>
    <field name="LastMsgSeqNumProcessed" required="N"/>
    <field name="PossDupFlag" required="N"/>
    <field name="PossResend" required="N"/>
    <field name="OrigSendingTime" required="N"/>
    <field name="RecvWindow" required="N"/>
  </header>
  <trailer>
    <field name="CheckSum" required="Y"/>
  </trailer>
  <messages>
    <message name="Heartbeat" msgtype="0" msgcat="admin">
      <field name="TestReqID" required="N"/>
    </message>
    <message name="TestRequest" msgtype="1" msgcat="admin">
      <field name="TestReqID" required="Y"/>
    </message>
    <message name="ResendRequest" msgtype="2" msgcat="admin">
      <field name="BeginSeqNo" required="Y"/>
      <field name="EndSeqNo" required="Y"/>
    </message>
    <message name="Reject" msgtype="3" msgcat="admin">
      <field name="RefSeqNum" required="Y"/>
      <field name="RefTagID" required="N"/>
      <field name="RefMsgType" required="N"/>
      <field name="SessionRejectReason" required="N"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="SequenceReset" msgtype="4" msgcat="admin">
      <field name="GapFillFlag" required="N"/>
      <field name="NewSeqNo" required="Y"/>
    </message>
    <message name="Logout" msgtype="5" msgcat="admin">
      <field name="Text" required="N"/>
    </message>
    <message name="Logon" msgtype="A" msgcat="admin">
      <field name="EncryptMethod" required="Y"/>
      <field name="HeartBtInt" required="Y"/>
      <field name="RawDataLength" required="N"/>
      <field name="RawData" required="N"/>
      <field name="ResetSeqNumFlag" required="N"/>
      <field name="NextExpectedMsgSeqNum" required="N"/>
      <field name="Username" required="N"/>
      <field name="Password" required="N"/>
      <field name="UUID" required="N"/>
      <field name="MessageHandling" required="N"/>
      <field name="ResponseMode" required="N"/>
      <field name="DropCopyFlag" required="N"/>
      <field name="CancelOnDisconnect" required="N"/>
      <field name="GracePeriod" required="N"/>
      <field name="FundingEvents" required="N"/>
      <field name="SubAccounts" required="N"/>
      <group name="NoFurtherKeys" required="N">
        <field name="FurtherKey" required="Y"/>
        <field name="FurtherSignature" required="N"/>
      </group>
    </message>
    <message name="BusinessMessageReject" msgtype="j" msgcat="app">
      <field name="RefSeqNum" required="N"/>
      <field name="RefMsgType" required="Y"/>
      <field name="BusinessRejectRefID" required="N"/>
      <field name="BusinessRejectReason" required="Y"/>
      <field name="Text" required="N"/>
    </message>
    <message name="News" msgtype="B" msgcat="app">
      <field name="Headline" required="Y"/>
    </message>
    <message name="NewOrderSingle" msgtype="D" msgcat="app">
      <component name="Order" required="Y"/>
      <field name="SOR" required="N"/>
    </message>
    <message name="NewOrderList" msgtype="E" msgcat="app">
      <field name="ClListID" required="Y"/>
      <field name="ContingencyType" required="Y"/>
      <field name="OPO" required="N"/>
      <field name="TotNoOrders" required="N"/>
      <group name="NoOrders" required="Y">
        <component name="Order" required="Y"/>
        <group name="NoListTriggeringInstructions" required="N">
          <field name="ListTriggerType" required="Y"/>
          <field name="ListTriggerTriggerIndex" required="Y"/>
          <field name="ListTriggerAction" required="Y"/>
        </group>
      </group>
    </message>
    <message name="OrderCancelRequest" msgtype="F" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="ListID" required="N"/>
      <field name="OrigClListID" required="N"/>
      <field name="CancelRestrictions" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="TransactTime" required="N"/>
      <field name="OrderQty" required="N"/>
      <field name="Account" required="N"/>
    </message>
    <message name="OrderCancelReplaceRequest" msgtype="G" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="OrdType" required="N"/>
      <field name="OrderQty" required="N"/>
      <field name="Price" required="N"/>
      <field name="StopPx" required="N"/>
      <component name="Trigger" required="N"/>
      <field name="ExecInst" required="N"/>
      <field name="TimeInForce" required="N"/>
      <field name="ExpireTime" required="N"/>
      <field name="MaxFloor" required="N"/>
      <field name="SelfTradePreventionMode" required="N"/>
      <field name="Persistent" required="N"/>
      <field name="KeepOnDisconnect" required="N"/>
      <field name="Currency" required="N"/>
      <field name="TransactTime" required="N"/>
      <field name="Account" required="N"/>
      <field name="HandlInst" required="N"/>
    </message>
    <message name="OrderStatusRequest" msgtype="H" msgcat="app">
      <field name="OrdStatusReqID" required="N"/>
      <field name="ClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="Account" required="N"/>
    </message>
    <message name="OrderMassStatusRequest" msgtype="AF" msgcat="app">
      <field name="MassStatusReqID" required="Y"/>
      <field name="MassStatusReqType" required="Y"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="Account" required="N"/>
    </message>
    <message name="OrderMassCancelRequest" msgtype="q" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="MassCancelRequestType" required="Y"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="TransactTime" required="N"/>
      <field name="Account" required="N"/>
      <field name="SubAccounts" required="N"/>
    </message>
    <message name="OrderAmendKeepPriorityRequest" msgtype="XAK" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="OrderQty" required="Y"/>
      <field name="Side" required="N"/>
      <field name="Account" required="N"/>
    </message>
    <message name="ExecutionReport" msgtype="8" msgcat="app">
      <field name="ExecID" required="N"/>
      <field name="ClOrdID" required="N"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="ListID" required="N"/>
      <field name="Account" required="N"/>
      <field name="Symbol" required="Y"/>
      <field name="Side" required="N"/>
      <field name="OrdType" required="N"/>
      <field name="OrderQty" required="N"/>
      <field name="Price" required="N"/>
      <field name="StopPx" required="N"/>
      <component name="Trigger" required="N"/>
      <field name="ExecInst" required="N"/>
      <field name="TimeInForce" required="N"/>
      <field name="ExpireTime" required="N"/>
      <field name="MaxFloor" required="N"/>
      <field name="CashOrderQty" required="N"/>
      <field name="SelfTradePreventionMode" required="N"/>
      <field name="ExecType" required="Y"/>
      <field name="OrdStatus" required="Y"/>
      <field name="WorkingIndicator" required="N"/>
      <field name="LastPx" required="N"/>
      <field name="LastQty" required="N"/>
      <field name="CumQty" required="Y"/>
      <field name="LeavesQty" required="N"/>
      <field name="CumQuoteQty" required="N"/>
      <field name="TradeID" required="N"/>
      <field name="AggressorIndicator" required="N"/>
      <group name="NoMiscFees" required="N">
        <field name="MiscFeeAmt" required="Y"/>
        <field name="MiscFeeCurr" required="Y"/>
        <field name="MiscFeeType" required="Y"/>
      </group>
      <field name="TransactTime" required="N"/>
      <field name="OrderCreationTime" required="N"/>
      <field name="OrdStatusReqID" required="N"/>
      <field name="MassStatusReqID" required="N"/>
      <field name="TotNumReports" required="N"/>
      <field name="LastRptRequested" required="N"/>
      <field name="OrdRejReason" required="N"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="OrderCancelReject" msgtype="9" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="CxlRejResponseTo" required="Y"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="OrderAmendReject" msgtype="XAR" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="OrderQty" required="N"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="OrderMassCancelReport" msgtype="r" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="Symbol" required="N"/>
      <field name="Side" required="N"/>
      <field name="MassCancelRequestType" required="Y"/>
      <field name="MassCancelResponse" required="Y"/>
      <field name="MassCancelRejectReason" required="N"/>
      <field name="TotalAffectedOrders" required="N"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="ListStatus" msgtype="N" msgcat="app">
      <field name="ListID" required="N"/>
      <field name="ClListID" required="N"/>
      <field name="OrigClListID" required="N"/>
      <field name="Symbol" required="N"/>
      <field name="ContingencyType" required="N"/>
      <field name="ListStatusType" required="Y"/>
      <field name="ListOrderStatus" required="Y"/>
      <field name="TransactTime" required="N"/>
      <group name="NoOrders" required="N">
        <field name="ClOrdID" required="Y"/>
        <field name="Symbol" required="N"/>
        <field name="OrderID" required="N"/>
        <field name="OrdRejReason" required="N"/>
        <field name="ErrorCode" required="N"/>
        <field name="Text" required="N"/>
      </group>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="FundingReport" msgtype="UFR" msgcat="app">
      <field name="ExecID" required="Y"/>
      <field name="Account" required="Y"/>
      <field name="FundingType" required="Y"/>
      <field name="FundingID" required="Y"/>
      <field name="Currency" required="Y"/>
      <field name="FundingAmt" required="Y"/>
      <field name="FundingFee" required="N"/>
      <field name="ChainTransactionID" required="N"/>
      <field name="TransactTime" required="Y"/>
      <field name="Text" required="N"/>
    </message>
  </messages>
  <components>
    <component name="Trigger">
      <field name="TriggerType" required="N"/>
      <field name="TriggerAction" required="N"/>
      <field name="TriggerPrice" required="N"/>
      <field name="TriggerPriceType" required="N"/>
      <field name="TriggerPriceDirection" required="N"/>
      <field name="TriggerTrailingDeltaBips" required="N"/>
    </component>
    <component name="Order">
      <field name="ClOrdID" required="Y"/>
      <field name="OrderQty" required="N"/>
      <field name="OrdType" required="Y"/>
      <field name="ExecInst" required="N"/>
      <field name="Price" required="N"/>
      <field name="StopPx" required="N"/>
      <component name="Trigger" required="N"/>
      <field name="Side" required="Y"/>
      <field name="Symbol" required="Y"/>
      <field name="TimeInForce" required="N"/>
      <field name="ExpireTime" required="N"/>
      <field name="TransactTime" required="N"/>
      <field name="MaxFloor" required="N"/>
      <field name="CashOrderQty" required="N"/>
      <field name="SelfTradePreventionMode" required="N"/>
      <field name="TargetStrategy" required="N"/>
      <field name="StrategyID" required="N"/>
      <field name="PegOffsetValue" required="N"/>
      <field name="PegPriceType" required="N"/>
      <field name="PegMoveType" required="N"/>
      <field name="PegOffsetType" required="N"/>
      <field name="Account" required="N"/>
      <field name="HandlInst" required="N"/>
      <field name="RejectIfTriggered" required="N"/>
      <field name="Persistent" required="N"/>
      <field name="KeepOnDisconnect" required="N"/>
      <field name="Currency" required="N"/>
    </component>
  </components>
  <fields>
    <field number="1" name="Account" type="STRING"/>
    <field number="7" name="BeginSeqNo" type="SEQNUM"/>
    <field number="8" name="BeginString" type="STRING"/>
    <field number="9" name="BodyLength" type="LENGTH"/>
    <field number="10" name="CheckSum" type="STRING"/>
    <field number="11" name="ClOrdID" type="STRING"/>
    <field number="14" name="CumQty" type="QTY"/>
    <field number="15" name="Currency" type="CURRENCY"/>
    <field number="16" name="EndSeqNo" type="SEQNUM"/>
    <field number="17" name="ExecID" type="STRING"/>
    <field number="18" name="ExecInst" type="MULTIPLEVALUESTRING"/>
    <field number="21" name="HandlInst" type="CHAR"/>
    <field number="31" name="LastPx" type="PRICE"/>
    <field number="32" name="LastQty" type="QTY"/>
    <field number="34" name="MsgSeqNum" type="SEQNUM"/>
    <field number="35" name="MsgType" type="STRING">
      <value enum="0" description="HEARTBEAT"/>
      <value enum="1" description="TEST_REQUEST"/>
      <value enum="2" description="RESEND_REQUEST"/>
      <value enum="3" description="REJECT"/>
      <value enum="4" description="SEQUENCE_RESET"/>
      <value enum="5" description="LOGOUT"/>
      <value enum="A" description="LOGON"/>
      <value enum="j" description="BUSINESS_MESSAGE_REJECT"/>
      <value enum="B" description="NEWS"/>
      <value enum="D" description="NEW_ORDER_SINGLE"/>
      <value enum="E" description="NEW_ORDER_LIST"/>
      <value enum="F" description="ORDER_CANCEL_REQUEST"/>
      <value enum="G" description="ORDER_CANCEL_REPLACE_REQUEST"/>
      <value enum="H" description="ORDER_STATUS_REQUEST"/>
      <value enum="AF" description="ORDER_MASS_STATUS_REQUEST"/>
      <value enum="q" description="ORDER_MASS_CANCEL_REQUEST"/>
      <value enum="XAK" description="ORDER_AMEND_KEEP_PRIORITY_REQUEST"/>
      <value enum="8" description="EXECUTION_REPORT"/>
      <value enum="9" description="ORDER_CANCEL_REJECT"/>
      <value enum="XAR" description="ORDER_AMEND_REJECT"/>
      <value enum="r" description="ORDER_MASS_CANCEL_REPORT"/>
      <value enum="N" description="LIST_STATUS"/>
      <value enum="UFR" description="FUNDING_REPORT"/>
    </field>
    <field number="36" name="NewSeqNo" type="SEQNUM"/>
    <field number="37" name="OrderID" type="STRING"/>
    <field number="38" name="OrderQty" type="QTY"/>
    <field number="39" name="OrdStatus" type="CHAR">
      <value enum="0" description="NEW"/>
      <value enum="1" description="PARTIALLY_FILLED"/>
      <value enum="2" description="FILLED"/>
      <value enum="4" description="CANCELED"/>
      <value enum="8" description="REJECTED"/>
      <value enum="A" description="PENDING_NEW"/>
      <value enum="C" description="EXPIRED"/>
    </field>
    <field number="40" name="OrdType" type="CHAR">
      <value enum="1" description="MARKET"/>
      <value enum="2" description="LIMIT"/>
      <value enum="3" description="STOP"/>
      <value enum="4" description="STOP_LIMIT"/>
      <value enum="P" description="PEGGED"/>
    </field>
    <field number="41" name="OrigClOrdID" type="STRING"/>
    <field number="43" name="PossDupFlag" type="BOOLEAN"/>
    <field number="44" name="Price" type="PRICE"/>
    <field number="45" name="RefSeqNum" type="SEQNUM"/>
    <field number="49" name="SenderCompID" type="STRING"/>
    <field number="50" name="SenderSubID" type="STRING"/>
    <field number="52" name="SendingTime" type="UTCTIMESTAMP"/>
    <field number="54" name="Side" type="CHAR">
      <value enum="1" description="BUY"/>
      <value enum="2" description="SELL"/>
    </field>
    <field number="55" name="Symbol" type="STRING"/>
    <field number="56" name="TargetCompID" type="STRING"/>
    <field number="57" name="TargetSubID" type="STRING"/>
    <field number="58" name="Text" type="STRING"/>
    <field number="59" name="TimeInForce" type="CHAR">
      <value enum="0" description="DAY"/>
      <value enum="1" description="GOOD_TILL_CANCEL"/>
      <value enum="3" description="IMMEDIATE_OR_CANCEL"/>
      <value enum="4" description="FILL_OR_KILL"/>
      <value enum="6" description="GOOD_TILL_DATE"/>
    </field>
    <field number="60" name="TransactTime" type="UTCTIMESTAMP"/>
    <field number="66" name="ListID" type="STRING"/>
    <field number="68" name="TotNoOrders" type="INT"/>
    <field number="73" name="NoOrders" type="NUMINGROUP"/>
    <field number="95" name="RawDataLength" type="LENGTH"/>
    <field number="96" name="RawData" type="DATA"/>
    <field number="97" name="PossResend" type="BOOLEAN"/>
    <field number="98" name="EncryptMethod" type="INT">
      <value enum="0" description="NONE"/>
    </field>
    <field number="99" name="StopPx" type="PRICE"/>
    <field number="103" name="OrdRejReason" type="INT"/>
    <field number="108" name="HeartBtInt" type="INT"/>
    <field number="111" name="MaxFloor" type="QTY"/>
    <field number="112" name="TestReqID" type="STRING"/>
    <field number="122" name="OrigSendingTime" type="UTCTIMESTAMP"/>
    <field number="123" name="GapFillFlag" type="BOOLEAN"/>
    <field number="126" name="ExpireTime" type="UTCTIMESTAMP"/>
    <field number="136" name="NoMiscFees" type="NUMINGROUP"/>
    <field number="137" name="MiscFeeAmt" type="AMT"/>
    <field number="138" name="MiscFeeCurr" type="CURRENCY"/>
    <field number="139" name="MiscFeeType" type="CHAR">
      <value enum="4" description="EXCHANGE_FEES"/>
    </field>
    <field number="141" name="ResetSeqNumFlag" type="BOOLEAN"/>
    <field number="148" name="Headline" type="STRING"/>
    <field number="150" name="ExecType" type="CHAR">
      <value enum="0" description="NEW"/>
      <value enum="4" description="CANCELED"/>
      <value enum="5" description="REPLACED"/>
      <value enum="8" description="REJECTED"/>
      <value enum="A" description="PENDING_NEW"/>
      <value enum="C" description="EXPIRED"/>
      <value enum="F" description="TRADE"/>
      <value enum="I" description="ORDER_STATUS"/>
    </field>
    <field number="151" name="LeavesQty" type="QTY"/>
    <field number="152" name="CashOrderQty" type="QTY"/>
    <field number="211" name="PegOffsetValue" type="FLOAT"/>
    <field number="369" name="LastMsgSeqNumProcessed" type="SEQNUM"/>
    <field number="371" name="RefTagID" type="INT"/>
    <field number="372" name="RefMsgType" type="STRING"/>
    <field number="373" name="SessionRejectReason" type="INT"/>
    <field number="379" name="BusinessRejectRefID" type="STRING"/>
    <field number="380" name="BusinessRejectReason" type="INT"/>
    <field number="429" name="ListStatusType" type="INT">
      <value enum="2" description="RESPONSE"/>
      <value enum="4" description="EXEC_STARTED"/>
      <value enum="5" description="ALL_DONE"/>
    </field>
    <field number="431" name="ListOrderStatus" type="INT">
      <value enum="3" description="EXECUTING"/>
      <value enum="6" description="ALL_DONE"/>
      <value enum="7" description="REJECT"/>
    </field>
    <field number="434" name="CxlRejResponseTo" type="CHAR">
      <value enum="1" description="ORDER_CANCEL_REQUEST"/>
      <value enum="2" description="ORDER_CANCEL_REPLACE_REQUEST"/>
    </field>
    <field number="530" name="MassCancelRequestType" type="CHAR">
      <value enum="1" description="CANCEL_ORDERS_FOR_A_SECURITY"/>
      <value enum="7" description="CANCEL_ALL_ORDERS"/>
    </field>
    <field number="531" name="MassCancelResponse" type="CHAR">
      <value enum="0" description="CANCEL_REQUEST_REJECTED"/>
      <value enum="1" description="CANCEL_ORDERS_FOR_A_SECURITY"/>
      <value enum="7" description="CANCEL_ALL_ORDERS"/>
    </field>
    <field number="532" name="MassCancelRejectReason" type="CHAR"/>
    <field number="533" name="TotalAffectedOrders" type="INT"/>
    <field number="553" name="Username" type="STRING"/>
    <field number="554" name="Password" type="STRING"/>
    <field number="584" name="MassStatusReqID" type="STRING"/>
    <field number="585" name="MassStatusReqType" type="INT">
      <value enum="1" description="STATUS_FOR_ORDERS_FOR_A_SECURITY"/>
      <value enum="7" description="STATUS_FOR_ALL_ORDERS"/>
    </field>
    <field number="636" name="WorkingIndicator" type="BOOLEAN"/>
    <field number="789" name="NextExpectedMsgSeqNum" type="SEQNUM"/>
    <field number="790" name="OrdStatusReqID" type="STRING"/>
    <field number="835" name="PegMoveType" type="CHAR"/>
    <field number="836" name="PegOffsetType" type="CHAR"/>
    <field number="847" name="TargetStrategy" type="INT"/>
    <field number="911" name="TotNumReports" type="INT"/>
    <field number="912" name="LastRptRequested" type="BOOLEAN"/>
    <field number="1003" name="TradeID" type="STRING"/>
    <field number="1057" name="AggressorIndicator" type="BOOLEAN"/>
    <field number="1094" name="PegPriceType" type="CHAR"/>
    <field number="1100" name="TriggerType" type="CHAR">
      <value enum="4" description="PRICE_MOVEMENT"/>
    </field>
    <field number="1101" name="TriggerAction" type="CHAR">
      <value enum="1" description="ACTIVATE"/>
    </field>
    <field number="1102" name="TriggerPrice" type="PRICE"/>
    <field number="1107" name="TriggerPriceType" type="CHAR">
      <value enum="2" description="LAST_TRADE"/>
    </field>
    <field number="1109" name="TriggerPriceDirection" type="CHAR">
      <value enum="U" description="UP"/>
      <value enum="D" description="DOWN"/>
    </field>
    <field number="1385" name="ContingencyType" type="INT">
      <value enum="1" description="ONE_CANCELS_THE_OTHER"/>
      <value enum="2" description="ONE_TRIGGERS_THE_OTHER"/>
    </field>
    <field number="7940" name="StrategyID" type="INT"/>
    <field number="9406" name="DropCopyFlag" type="BOOLEAN"/>
    <field number="25000" name="RecvWindow" type="FLOAT"/>
    <field number="25001" name="SelfTradePreventionMode" type="CHAR">
      <value enum="1" description="NONE"/>
      <value enum="2" description="CANCEL_NEWEST"/>
      <value enum="3" description="CANCEL_OLDEST"/>
      <value enum="4" description="CANCEL_BOTH"/>
      <value enum="5" description="DECREMENT"/>
      <value enum="6" description="TRANSFER"/>
    </field>
    <field number="25002" name="CancelRestrictions" type="INT">
      <value enum="1" description="ONLY_NEW"/>
      <value enum="2" description="ONLY_PARTIALLY_FILLED"/>
    </field>
    <field number="25009" name="TriggerTrailingDeltaBips" type="INT"/>
    <field number="25010" name="NoListTriggeringInstructions" type="NUMINGROUP"/>
    <field number="25011" name="ListTriggerType" type="CHAR">
      <value enum="1" description="ACTIVATED"/>
      <value enum="2" description="PARTIALLY_FILLED"/>
      <value enum="3" description="FILLED"/>
    </field>
    <field number="25012" name="ListTriggerTriggerIndex" type="INT"/>
    <field number="25013" name="ListTriggerAction" type="CHAR">
      <value enum="1" description="RELEASE"/>
      <value enum="2" description="CANCEL"/>
    </field>
    <field number="25014" name="ClListID" type="STRING"/>
    <field number="25015" name="OrigClListID" type="STRING"/>
    <field number="25016" name="ErrorCode" type="INT"/>
    <field number="25017" name="CumQuoteQty" type="QTY"/>
    <field number="25018" name="OrderCreationTime" type="UTCTIMESTAMP"/>
    <field number="25032" name="SOR" type="BOOLEAN"/>
    <field number="25035" name="MessageHandling" type="INT"/>
    <field number="25036" name="ResponseMode" type="INT"/>
    <field number="25037" name="UUID" type="STRING"/>
    <field number="25046" name="OPO" type="BOOLEAN"/>
    <field number="25101" name="CancelOnDisconnect" type="BOOLEAN"/>
    <field number="25102" name="GracePeriod" type="INT"/>
    <field number="25103" name="RejectIfTriggered" type="BOOLEAN"/>
    <field number="25104" name="Persistent" type="BOOLEAN"/>
    <field number="25105" name="KeepOnDisconnect" type="BOOLEAN"/>
    <field number="25201" name="NoFurtherKeys" type="NUMINGROUP"/>
    <field number="25202" name="FurtherKey" type="STRING"/>
    <field number="25203" name="FurtherSignature" type="STRING"/>
    <field number="25204" name="FundingEvents" type="BOOLEAN"/>
    <field number="25205" name="FundingType" type="INT">
      <value enum="1" description="DEPOSIT"/>
      <value enum="2" description="WITHDRAWAL_HELD"/>
      <value enum="3" description="WITHDRAWAL_COMPLETED"/>
      <value enum="4" description="WITHDRAWAL_FAILED"/>
      <value enum="5" description="TRANSFER_OUT"/>
      <value enum="6" description="TRANSFER_IN"/>
    </field>
    <field number="25206" name="FundingID" type="STRING"/>
    <field number="25207" name="FundingAmt" type="QTY"/>
    <field number="25208" name="FundingFee" type="QTY"/>
    <field number="25209" name="ChainTransactionID" type="STRING"/>
    <field number="25210" name="SubAccounts" type="BOOLEAN"/>
  </fields>
</fix>
