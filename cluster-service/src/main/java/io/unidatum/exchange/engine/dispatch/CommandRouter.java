package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.events.BackEndEvents;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.OriginWriter;
import io.unidatum.exchange.engine.events.ProtectionEvents;
import io.unidatum.exchange.engine.events.RetentionEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.events.SpendingEvents;
import io.unidatum.exchange.engine.events.WithdrawalEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.handler.accounts.AdjustBalanceHandler;
import io.unidatum.exchange.engine.handler.accounts.BackEndBlocks;
import io.unidatum.exchange.engine.handler.accounts.BackEndHandlers;
import io.unidatum.exchange.engine.handler.accounts.CancelWithdrawalHandler;
import io.unidatum.exchange.engine.handler.accounts.CloseAccountHandler;
import io.unidatum.exchange.engine.handler.accounts.CreateAccountHandler;
import io.unidatum.exchange.engine.handler.accounts.DepositHandler;
import io.unidatum.exchange.engine.handler.accounts.EndWithdrawalHandler;
import io.unidatum.exchange.engine.handler.accounts.FirmHandlers;
import io.unidatum.exchange.engine.handler.accounts.KillSwitchHandler;
import io.unidatum.exchange.engine.handler.accounts.MoveFundsHandler;
import io.unidatum.exchange.engine.handler.accounts.OpenSenderHandler;
import io.unidatum.exchange.engine.handler.accounts.RequestWithdrawalHandler;
import io.unidatum.exchange.engine.handler.accounts.SetAccountHandler;
import io.unidatum.exchange.engine.handler.accounts.SetAccountLimitsHandler;
import io.unidatum.exchange.engine.handler.accounts.SetApiKeyHandler;
import io.unidatum.exchange.engine.handler.accounts.SetConnectionHandler;
import io.unidatum.exchange.engine.handler.accounts.SetDeadManTimerHandler;
import io.unidatum.exchange.engine.handler.accounts.SetSpendingLimitHandler;
import io.unidatum.exchange.engine.handler.accounts.SetWithdrawalRulesHandler;
import io.unidatum.exchange.engine.handler.admin.AcknowledgeJournalHandler;
import io.unidatum.exchange.engine.handler.admin.CreateAssetHandler;
import io.unidatum.exchange.engine.handler.admin.CreateInstrumentHandler;
import io.unidatum.exchange.engine.handler.admin.FeeHandlers;
import io.unidatum.exchange.engine.handler.admin.GenesisHandler;
import io.unidatum.exchange.engine.handler.admin.RaiseIdsHandler;
import io.unidatum.exchange.engine.handler.admin.RecordStateHashHandler;
import io.unidatum.exchange.engine.handler.admin.ReportJournalSpaceHandler;
import io.unidatum.exchange.engine.handler.admin.SetAssetHandler;
import io.unidatum.exchange.engine.handler.admin.SetCapacityHandler;
import io.unidatum.exchange.engine.handler.admin.SetConsumerHandler;
import io.unidatum.exchange.engine.handler.admin.SetEncodingVersionHandler;
import io.unidatum.exchange.engine.handler.admin.SetInstrumentRulesHandler;
import io.unidatum.exchange.engine.handler.admin.SetInstrumentStatusHandler;
import io.unidatum.exchange.engine.handler.admin.SetInstrumentTermsHandler;
import io.unidatum.exchange.engine.handler.admin.SetListingHandler;
import io.unidatum.exchange.engine.handler.admin.SetPrincipalHandler;
import io.unidatum.exchange.engine.handler.admin.SetRetentionHandler;
import io.unidatum.exchange.engine.handler.orders.AmendOrderHandler;
import io.unidatum.exchange.engine.handler.orders.CancelOrderHandler;
import io.unidatum.exchange.engine.handler.orders.MassCancelHandler;
import io.unidatum.exchange.engine.handler.orders.MassQuoteHandler;
import io.unidatum.exchange.engine.handler.orders.NewOcoHandler;
import io.unidatum.exchange.engine.handler.orders.NewOrderHandler;
import io.unidatum.exchange.engine.handler.orders.NewOrderListHandler;
import io.unidatum.exchange.engine.handler.orders.OrderAcceptance;
import io.unidatum.exchange.engine.handler.orders.OrderFactory;
import io.unidatum.exchange.engine.handler.orders.ReplaceOrderHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.BulkCancellation;
import io.unidatum.exchange.engine.matching.CallAuction;
import io.unidatum.exchange.engine.matching.DisconnectWatch;
import io.unidatum.exchange.engine.matching.FirmVolumes;
import io.unidatum.exchange.engine.matching.GeneralHalt;
import io.unidatum.exchange.engine.matching.Listings;
import io.unidatum.exchange.engine.matching.MarketStatus;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.TradeSettlement;
import io.unidatum.exchange.engine.snapshot.SnapshotWriter;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.AcknowledgeJournalDecoder;
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.CloseAccountDecoder;
import io.unidatum.exchange.sbe.order.CreateAccountDecoder;
import io.unidatum.exchange.sbe.order.CreateAssetDecoder;
import io.unidatum.exchange.sbe.order.CreateInstrumentDecoder;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.MoveFundsDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.OpenBackEndAccountDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RaiseIdsDecoder;
import io.unidatum.exchange.sbe.order.RecordStateHashDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetAccountDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.SetApiKeyDecoder;
import io.unidatum.exchange.sbe.order.SetAssetDecoder;
import io.unidatum.exchange.sbe.order.SetBackEndBlockDecoder;
import io.unidatum.exchange.sbe.order.SetBackEndKeyDecoder;
import io.unidatum.exchange.sbe.order.SetCapacityDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetConsumerDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetEncodingVersionDecoder;
import io.unidatum.exchange.sbe.order.SetFeeTierDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentTermsDecoder;
import io.unidatum.exchange.sbe.order.SetListingDecoder;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesDecoder;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;
import io.unidatum.exchange.sbe.order.SetRetentionDecoder;
import io.unidatum.exchange.sbe.order.SetSpendingLimitDecoder;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierDecoder;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Maps each command type to its handler, its minimum block length and the roles that may send it. */
public final class CommandRouter {
    private static final int MAX_TEMPLATE_ID = 63;
    private static final int OPERATOR = 1 << Role.OPERATOR.value();
    private static final int GATEWAY = 1 << Role.GATEWAY.value();
    private static final int ADAPTER = 1 << Role.ADAPTER.value();
    private static final int NODE = 1 << Role.NODE.value();
    private static final int ACCOUNTS = 1 << Role.ACCOUNTS.value();

    /** The routing entry of a command type. The command is dormant until its encoding version is enabled. */
    private record Route(CommandHandler handler, int minimumBlockLength, int roles, int encodingVersion) {}

    private final ExchangeState state;
    private final Route[] routes = new Route[MAX_TEMPLATE_ID + 1];
    private final NewOrderHandler newOrder;
    private final CancelOrderHandler cancelOrder;
    private final GenesisHandler genesis;
    private final DisconnectWatch connectionWatch;
    private final SetDeadManTimerHandler deadManTimer;
    private final DueWork dueWork;
    private final MarketStatus market;
    private final BulkCancellation bulkCancellation;

    public CommandRouter(
            final ExchangeState state,
            final JournalFramer framer,
            final OriginWriter origin,
            final OrderEvents orderEvents,
            final SpecialOrderEvents specialEvents,
            final OrderExecution execution,
            final TradeSettlement settlement,
            final SnapshotWriter snapshotWriter) {
        this.state = state;
        final AccountEvents accounts = new AccountEvents(state, framer, origin);
        final AdminEvents admin = new AdminEvents(framer, origin);
        final ProtectionEvents protection = new ProtectionEvents(state, framer, origin);
        final MarketEvents markets = new MarketEvents(framer, origin);
        final WithdrawalEvents withdrawals = new WithdrawalEvents(state, framer, origin);
        final RetentionEvents retention = new RetentionEvents(framer, origin);
        final FirmEvents firmEvents = new FirmEvents(state, framer, origin);
        final FirmHandlers firms = new FirmHandlers(state, accounts, firmEvents);
        final FeeHandlers fees = new FeeHandlers(state, admin, firmEvents);
        final OrderFactory factory = new OrderFactory(state);
        final OrderAcceptance acceptance = new OrderAcceptance(state, orderEvents, specialEvents);
        final MassCancellation cancellation = new MassCancellation(state, execution);
        final BackEndEvents backEndEvents = new BackEndEvents(state, framer, origin);
        final BackEndBlocks blocks = new BackEndBlocks(state, accounts, backEndEvents, cancellation);

        final RecordStateHashHandler stateHash = new RecordStateHashHandler(state, snapshotWriter, admin);
        market = new MarketStatus(state, markets, new CallAuction(markets, state, execution.entrants()), execution);
        execution.market(market);
        bulkCancellation = new BulkCancellation(state, execution, cancellation, market);
        final GeneralHalt generalHalt = new GeneralHalt(state, market);
        final Listings listings = new Listings(state, markets, market, generalHalt, bulkCancellation);
        final MassCancelHandler massCancel = new MassCancelHandler(state, cancellation, bulkCancellation);
        genesis = new GenesisHandler(state, admin, accounts);
        connectionWatch = new DisconnectWatch(state, protection, cancellation);
        deadManTimer = new SetDeadManTimerHandler(state, protection, cancellation);
        dueWork = new DueWork(
                state,
                (expiries, now) -> bulkCancellation.expire(expiries.first()),
                deadManTimer::onDue,
                connectionWatch::onDue,
                (instrument, now) -> listings.onDue(instrument),
                new FirmVolumes(state, firmEvents)::review);

        newOrder = new NewOrderHandler(state, factory, acceptance, execution);
        cancelOrder = new CancelOrderHandler(state, execution);
        add(new NewOrderDecoder(), 1, GATEWAY, newOrder);
        add(new AmendOrderDecoder(), 1, GATEWAY, new AmendOrderHandler(state, orderEvents, execution));
        add(new CancelOrderDecoder(), 1, GATEWAY | OPERATOR, cancelOrder);
        add(new NewOcoDecoder(), 2, GATEWAY, new NewOcoHandler(state, factory, acceptance, execution));
        add(
                new MassQuoteDecoder(),
                2,
                GATEWAY,
                new MassQuoteHandler(state, framer, factory, acceptance, orderEvents, execution));
        add(new NewOrderListDecoder(), 7, GATEWAY, new NewOrderListHandler(state, factory, acceptance, execution));
        add(new ReplaceOrderDecoder(), 9, GATEWAY, new ReplaceOrderHandler(state, factory, acceptance, execution));
        add(new MassCancelDecoder(), 2, GATEWAY | OPERATOR, massCancel);
        add(
                new KillSwitchDecoder(),
                2,
                GATEWAY | OPERATOR,
                new KillSwitchHandler(state, accounts, cancellation, blocks));
        add(new OpenSenderDecoder(), EncodingVersions.GROUPS, GATEWAY, new OpenSenderHandler(state));
        add(new SetConnectionDecoder(), 2, GATEWAY, new SetConnectionHandler(state, connectionWatch));
        add(new SetDeadManTimerDecoder(), 2, GATEWAY, deadManTimer);
        add(new FirmMassCancelDecoder(), 9, GATEWAY | OPERATOR, massCancel);
        add(new SetFirmDeadManTimerDecoder(), 9, GATEWAY, deadManTimer);
        add(new SetMakerProtectionDecoder(), 8, GATEWAY, execution.protections()::setMakerProtection);
        add(new TransferDecoder(), 8, GATEWAY, firms::transfer);
        add(new SetSubAccountDecoder(), 8, GATEWAY | OPERATOR, firms::setSubAccount);

        add(new CreateAccountDecoder(), 1, OPERATOR | ACCOUNTS, new CreateAccountHandler(state, accounts));
        final SetSpendingLimitHandler limits =
                new SetSpendingLimitHandler(state, new SpendingEvents(state, framer, origin));
        add(new SetApiKeyDecoder(), 1, OPERATOR | ACCOUNTS, new SetApiKeyHandler(state, accounts, limits));
        add(new SetSpendingLimitDecoder(), 7, OPERATOR | ACCOUNTS, limits);
        add(new SetAccountDecoder(), 1, OPERATOR, new SetAccountHandler(state, accounts, cancellation, blocks));
        add(
                new CloseAccountDecoder(),
                EncodingVersions.LIFECYCLES,
                OPERATOR | ACCOUNTS,
                new CloseAccountHandler(state, accounts));
        add(new SetAccountLimitsDecoder(), 2, OPERATOR, new SetAccountLimitsHandler(state, protection));

        add(new DepositDecoder(), 1, OPERATOR | ADAPTER, new DepositHandler(state, framer, accounts));
        add(new AdjustBalanceDecoder(), 1, OPERATOR, new AdjustBalanceHandler(state, framer, accounts));
        add(
                new MoveFundsDecoder(),
                EncodingVersions.LIFECYCLES,
                OPERATOR | ACCOUNTS,
                new MoveFundsHandler(state, framer, accounts));
        add(new RequestWithdrawalDecoder(), 3, GATEWAY, new RequestWithdrawalHandler(state, withdrawals));
        add(
                new CancelWithdrawalDecoder(),
                EncodingVersions.SAFEGUARDS,
                GATEWAY | OPERATOR | ACCOUNTS,
                new CancelWithdrawalHandler(state, withdrawals));
        add(new EndWithdrawalDecoder(), 3, OPERATOR | ADAPTER, new EndWithdrawalHandler(state, withdrawals));
        add(new SetWithdrawalRulesDecoder(), 3, OPERATOR, new SetWithdrawalRulesHandler(state, withdrawals));

        final BackEndHandlers backEnd = new BackEndHandlers(state, accounts, backEndEvents, blocks);
        add(new OpenBackEndAccountDecoder(), EncodingVersions.SAFEGUARDS, ADAPTER | OPERATOR, backEnd::openAccount);
        add(new SetBackEndKeyDecoder(), EncodingVersions.SAFEGUARDS, ADAPTER, backEnd::setKey);
        add(new SetBackEndBlockDecoder(), EncodingVersions.SAFEGUARDS, ADAPTER | OPERATOR, backEnd::setBlock);

        add(new CreateAssetDecoder(), 1, OPERATOR, new CreateAssetHandler(state, admin));
        add(new SetAssetDecoder(), EncodingVersions.LIFECYCLES, OPERATOR, new SetAssetHandler(state, admin));
        add(
                new CreateInstrumentDecoder(),
                1,
                OPERATOR,
                new CreateInstrumentHandler(state, admin, markets, listings, settlement));
        add(new SetListingDecoder(), EncodingVersions.LIFECYCLES, OPERATOR, new SetListingHandler(state, listings));
        add(
                new SetInstrumentTermsDecoder(),
                EncodingVersions.LIFECYCLES,
                OPERATOR,
                new SetInstrumentTermsHandler(state, markets, orderEvents, execution));
        add(new SetInstrumentStatusDecoder(), 1, OPERATOR, new SetInstrumentStatusHandler(state, market, generalHalt));
        add(new SetInstrumentRulesDecoder(), 1, OPERATOR, new SetInstrumentRulesHandler(state, markets));
        add(new SetFeeTierDecoder(), 1, OPERATOR, fees::setFeeTier);
        add(new SetVolumeTierDecoder(), 8, OPERATOR, fees::setVolumeTier);
        add(new SetMarketFeesDecoder(), 8, OPERATOR, fees::setMarketFees);

        // AccessPolicy authorises Genesis specially, because no roles exist before it.
        add(new GenesisDecoder(), 1, OPERATOR, genesis);
        add(new SetPrincipalDecoder(), 1, OPERATOR, new SetPrincipalHandler(state, admin));
        add(new RecordStateHashDecoder(), 1, OPERATOR, stateHash);
        add(
                new SetEncodingVersionDecoder(),
                1,
                OPERATOR,
                new SetEncodingVersionHandler(state, framer, admin, execution, cancellation));
        add(new SetCapacityDecoder(), 10, OPERATOR, new SetCapacityHandler(state, admin));
        add(new RaiseIdsDecoder(), 4, OPERATOR, new RaiseIdsHandler(state, stateHash));

        add(new ReportJournalSpaceDecoder(), 3, NODE, new ReportJournalSpaceHandler(state, retention));
        add(
                new AcknowledgeJournalDecoder(),
                3,
                OPERATOR | ADAPTER,
                new AcknowledgeJournalHandler(state, framer, retention));
        add(new SetConsumerDecoder(), 3, OPERATOR, new SetConsumerHandler(state, retention));
        add(new SetRetentionDecoder(), 3, OPERATOR, new SetRetentionHandler(state, retention));
    }

    /** Whether the command type is known, its block is long enough, and any data after the block is valid. */
    public boolean isWellFormed(final Command command) {
        final int templateId = command.templateId();
        return templateId <= MAX_TEMPLATE_ID
                && routes[templateId] != null
                && command.blockLength() >= routes[templateId].minimumBlockLength()
                && switch (templateId) {
                    case MassQuoteDecoder.TEMPLATE_ID ->
                        command.hasWholeGroup(MassQuoteDecoder.QuotesDecoder.sbeBlockLength());
                    case NewOrderListDecoder.TEMPLATE_ID ->
                        command.hasWholeGroup(NewOrderListDecoder.OrdersDecoder.sbeBlockLength());
                    case ReplaceOrderDecoder.TEMPLATE_ID ->
                        command.hasWholeGroup(ReplaceOrderDecoder.OrdersDecoder.sbeBlockLength())
                                && command.tailWord(1) == 1;
                    default -> command.isFixed();
                };
    }

    /**
     * Whether a well-formed command needs an encoding version that is not enabled yet. Such a rejection must not be
     * remembered, because builds before version 3 rejected unknown commands as malformed and remembered nothing.
     * Commands of version 2 are instead rejected by their handlers, and those rejections are remembered.
     */
    public boolean isDormant(final Command command) {
        return state.encodingVersion() < routes[command.templateId()].encodingVersion() && state.initialised();
    }

    /** Runs the handler of a well-formed command. */
    public RejectReason handle(final Command command, final Outcome outcome) {
        if (command.connectionId() != 0 && wouldOutliveConnection(command)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        // A call through the interface takes longer than a comparison, so the most frequent commands bypass it.
        if (command.templateId() == NewOrderDecoder.TEMPLATE_ID) {
            return newOrder.onCommand(command, outcome);
        }
        if (command.templateId() == CancelOrderDecoder.TEMPLATE_ID) {
            return cancelOrder.onCommand(command, outcome);
        }
        return routes[command.templateId()].handler().onCommand(command, outcome);
    }

    /**
     * Whether a role may send this command. The accounts service may act only on the firms of individual users.
     * Gateways may set the limits of sub-accounts on behalf of their masters.
     */
    boolean mayBeSentBy(final Command command, final Role role) {
        if (role == Role.GATEWAY && command.templateId() == SetAccountLimitsDecoder.TEMPLATE_ID) {
            return masterOf(command) != command.account();
        }
        if (role == Role.OPERATOR && command.templateId() == CancelOrderDecoder.TEMPLATE_ID) {
            return state.allowsOperatorCancels();
        }
        if (role == Role.OPERATOR && command.templateId() == AcknowledgeJournalDecoder.TEMPLATE_ID) {
            return state.allowsOperatorAcknowledgements();
        }
        return mayBeSentBy(command.templateId(), role)
                && (role != Role.ACCOUNTS || masterOf(command) >= ReservedAccounts.FIRST_PERSON);
    }

    /** Whether the route of a command type names a role. */
    public boolean mayBeSentBy(final int templateId, final Role role) {
        return role != null && routes[templateId] != null && (routes[templateId].roles() >>> role.value() & 1) != 0;
    }

    Bytes32 genesisKey(final Command command) {
        return genesis.operatorKey(command);
    }

    public DisconnectWatch connectionWatch() {
        return connectionWatch;
    }

    /** Extends dead-man timers and connection grace periods by the time that the cluster had no leader. */
    public void prolong(final long gapNs) {
        deadManTimer.prolong(gapNs);
        connectionWatch.prolong(gapNs);
    }

    public MarketStatus market() {
        return market;
    }

    /** Whether an executed command can have made markets begin or cease to refuse orders, without a new status. */
    public static boolean mayChangeRefusals(final Command command) {
        return switch (command.templateId()) {
            case MassCancelDecoder.TEMPLATE_ID,
                    CreateInstrumentDecoder.TEMPLATE_ID,
                    SetEncodingVersionDecoder.TEMPLATE_ID,
                    SetRetentionDecoder.TEMPLATE_ID -> command.role() == Role.OPERATOR;
            case ReportJournalSpaceDecoder.TEMPLATE_ID -> command.role() == Role.NODE;
            default -> false;
        };
    }

    public DueWork dueWork() {
        return dueWork;
    }

    public BulkCancellation bulkCancellation() {
        return bulkCancellation;
    }

    /**
     * Whether a command places orders for a connection that has ended, as when a stalled gateway delivers it late.
     * Nothing would ever cancel them.
     */
    private boolean wouldOutliveConnection(final Command command) {
        if (!state.refusesOrdersOfEndedConnections()
                || !CommandRules.isOrder(command.templateId())
                || command.templateId() == AmendOrderDecoder.TEMPLATE_ID
                || command.reducesRisk()) {
            return false;
        }
        final int account = state.accounts.of(command);
        return account != NO_ACCOUNT && state.connections.get(account, command.connectionId()) == null;
    }

    private long masterOf(final Command command) {
        final int account = state.accounts.of(command);
        return account == NO_ACCOUNT ? command.account() : state.accounts.id(state.accounts.master(account));
    }

    /** Registers a command that is available from the given encoding version; see {@link #isDormant}. */
    private void add(
            final MessageDecoderFlyweight kind, final int version, final int roles, final CommandHandler handler) {
        final int length = minimumBlockLength(kind);
        routes[kind.sbeTemplateId()] = version == 2
                ? new Route(asTradingControl(handler), length, roles, JournalFramer.FIRST_ENCODING_VERSION)
                : new Route(handler, length, roles, version);
    }

    private CommandHandler asTradingControl(final CommandHandler handler) {
        return (command, outcome) ->
                state.hasTradingControls() ? handler.onCommand(command, outcome) : RejectReason.UNSUPPORTED;
    }

    /** Returns the block length without the optional fields that later schema versions added. */
    private static int minimumBlockLength(final MessageDecoderFlyweight kind) {
        return switch (kind.sbeTemplateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> NewOrderDecoder.trailingOffsetEncodingOffset();
            case AmendOrderDecoder.TEMPLATE_ID -> AmendOrderDecoder.newStopPriceEncodingOffset();
            case SetInstrumentStatusDecoder.TEMPLATE_ID -> SetInstrumentStatusDecoder.durationNsEncodingOffset();
            case SetApiKeyDecoder.TEMPLATE_ID -> SetApiKeyDecoder.expireTimeEncodingOffset();
            case DepositDecoder.TEMPLATE_ID -> DepositDecoder.checkedSequenceEncodingOffset();
            case AdjustBalanceDecoder.TEMPLATE_ID -> AdjustBalanceDecoder.adjustmentIdEncodingOffset();
            case RequestWithdrawalDecoder.TEMPLATE_ID -> RequestWithdrawalDecoder.beneficiaryEncodingOffset();
            case EndWithdrawalDecoder.TEMPLATE_ID -> EndWithdrawalDecoder.referenceEncodingOffset();
            case CreateAssetDecoder.TEMPLATE_ID -> CreateAssetDecoder.displayNameEncodingOffset();
            case CreateInstrumentDecoder.TEMPLATE_ID -> CreateInstrumentDecoder.minNotionalEncodingOffset();
            default -> kind.sbeBlockLength();
        };
    }
}
