package io.unidatum.exchange.engine.model;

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
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetAccountDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.SetApiKeyDecoder;
import io.unidatum.exchange.sbe.order.SetAssetDecoder;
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
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Maps each command type to its handler, permitted roles and minimum length. */
final class ModelCommands {
    private static final Set<Role> OPERATOR = EnumSet.of(Role.OPERATOR);
    private static final Set<Role> GATEWAY = EnumSet.of(Role.GATEWAY);

    /** A command type, with its minimum block length. */
    private record Kind(int length, Set<Role> roles, Consumer<ModelCommand> handler) {}

    private final Map<Integer, Kind> kinds = new HashMap<>();
    private final ModelExchange exchange;

    ModelCommands(final ModelExchange exchange) {
        this.exchange = exchange;
        final ModelAdministration admin = new ModelAdministration(exchange);
        final ModelOco oco = new ModelOco(exchange, exchange.newOrders);
        final ModelAmendments amendments = new ModelAmendments(exchange);
        final ModelMassQuotes massQuotes = new ModelMassQuotes(exchange);
        trading(oco, amendments);
        add(new MassQuoteDecoder(), GATEWAY, massQuotes::onMassQuote);
        administration(admin);
        withdrawals();
        retention(exchange.retention);
        firms();
        lifecycles();
        add(new SetCapacityDecoder(), OPERATOR, exchange.capacity::onSet);
        add(new OpenSenderDecoder(), GATEWAY, exchange.senders::onOpen);
        add(new ReplaceOrderDecoder(), GATEWAY, new ModelReplacements(exchange)::onReplace);
        add(new NewOrderListDecoder(), GATEWAY, new ModelNewLists(exchange)::onNewList);
        add(
                SetApiKeyDecoder.TEMPLATE_ID,
                SetApiKeyDecoder.keptPermissionsEncodingOffset(),
                OPERATOR,
                exchange.spending::onSetApiKey);
        add(new SetSpendingLimitDecoder(), OPERATOR, exchange.spending::onSetLimit);
    }

    private void firms() {
        add(new TransferDecoder(), GATEWAY, exchange.firms::onTransfer);
        add(new SetSubAccountDecoder(), EnumSet.of(Role.GATEWAY, Role.OPERATOR), exchange.firms::onSetSubAccount);
        add(new SetMakerProtectionDecoder(), GATEWAY, exchange.makers::onSet);
        add(new SetVolumeTierDecoder(), OPERATOR, exchange.fees::onSetVolumeTier);
        add(new SetMarketFeesDecoder(), OPERATOR, exchange.fees::onSetMarketFees);
        add(new FirmMassCancelDecoder(), EnumSet.of(Role.GATEWAY, Role.OPERATOR), exchange.cancels::onMassCancel);
        add(new SetFirmDeadManTimerDecoder(), GATEWAY, exchange.accounts::onSetDeadMan);
    }

    private void lifecycles() {
        add(new SetListingDecoder(), OPERATOR, exchange.listings::onSetListing);
        add(new SetInstrumentTermsDecoder(), OPERATOR, new ModelTerms(exchange)::onSetTerms);
        add(new SetAssetDecoder(), OPERATOR, exchange.assets::onSetAsset);
        add(new MoveFundsDecoder(), OPERATOR, exchange.funds::onMove);
        add(new CloseAccountDecoder(), OPERATOR, exchange.accounts::onClose);
    }

    private void add(final MessageDecoderFlyweight kind, final Set<Role> roles, final Consumer<ModelCommand> handler) {
        add(kind.sbeTemplateId(), kind.sbeBlockLength(), roles, handler);
    }

    private void retention(final ModelRetention retention) {
        add(new SetConsumerDecoder(), OPERATOR, retention::onSetConsumer);
        add(new SetRetentionDecoder(), OPERATOR, retention::onSetRetention);
        add(new AcknowledgeJournalDecoder(), EnumSet.of(Role.ADAPTER), retention::onAcknowledge);
        add(new ReportJournalSpaceDecoder(), EnumSet.of(Role.NODE), retention::onReportSpace);
    }

    private void trading(final ModelOco oco, final ModelAmendments amendments) {
        final Set<Role> cancelRoles = EnumSet.of(Role.GATEWAY, Role.OPERATOR);
        add(
                NewOrderDecoder.TEMPLATE_ID,
                NewOrderDecoder.trailingOffsetEncodingOffset(),
                GATEWAY,
                exchange.newOrders::onNewOrder);
        add(new CancelOrderDecoder(), GATEWAY, exchange.cancels::onCancel);
        add(
                AmendOrderDecoder.TEMPLATE_ID,
                AmendOrderDecoder.newStopPriceEncodingOffset(),
                GATEWAY,
                amendments::onAmend);
        add(new NewOcoDecoder(), GATEWAY, oco::onNewOco);
        add(new MassCancelDecoder(), cancelRoles, exchange.cancels::onMassCancel);
        add(new KillSwitchDecoder(), cancelRoles, exchange.cancels::onKillSwitch);
        add(new SetConnectionDecoder(), GATEWAY, exchange.accounts::onSetConnection);
        add(new SetDeadManTimerDecoder(), GATEWAY, exchange.accounts::onSetDeadMan);
    }

    private void administration(final ModelAdministration admin) {
        final Set<Role> creditors = EnumSet.of(Role.OPERATOR, Role.ADAPTER);
        add(new GenesisDecoder(), OPERATOR, admin::onGenesis);
        add(
                CreateAssetDecoder.TEMPLATE_ID,
                CreateAssetDecoder.displayNameEncodingOffset(),
                OPERATOR,
                admin::onCreateAsset);
        add(
                CreateInstrumentDecoder.TEMPLATE_ID,
                CreateInstrumentDecoder.minNotionalEncodingOffset(),
                OPERATOR,
                admin::onCreateInstrument);
        add(new CreateAccountDecoder(), OPERATOR, admin::onCreateAccount);
        add(new SetFeeTierDecoder(), OPERATOR, admin::onSetFeeTier);
        add(new SetPrincipalDecoder(), OPERATOR, admin::onSetPrincipal);
        add(new SetEncodingVersionDecoder(), OPERATOR, admin::onSetEncodingVersion);
        add(new SetAccountDecoder(), OPERATOR, exchange.accounts::onSetAccount);
        add(
                DepositDecoder.TEMPLATE_ID,
                DepositDecoder.checkedSequenceEncodingOffset(),
                creditors,
                exchange.funds::onDeposit);
        add(
                AdjustBalanceDecoder.TEMPLATE_ID,
                AdjustBalanceDecoder.adjustmentIdEncodingOffset(),
                OPERATOR,
                exchange.funds::onAdjust);
        add(new SetAccountLimitsDecoder(), OPERATOR, exchange.accounts::onSetLimits);
        add(
                SetInstrumentStatusDecoder.TEMPLATE_ID,
                SetInstrumentStatusDecoder.durationNsEncodingOffset(),
                OPERATOR,
                exchange.markets::onSetStatus);
        add(new SetInstrumentRulesDecoder(), OPERATOR, exchange.markets::onSetRules);
    }

    private void withdrawals() {
        add(
                RequestWithdrawalDecoder.TEMPLATE_ID,
                RequestWithdrawalDecoder.beneficiaryEncodingOffset(),
                GATEWAY,
                exchange.withdrawals::onRequest);
        add(new SetWithdrawalRulesDecoder(), OPERATOR, exchange.withdrawals::onSetRules);
        add(
                EndWithdrawalDecoder.TEMPLATE_ID,
                EndWithdrawalDecoder.referenceEncodingOffset(),
                EnumSet.of(Role.OPERATOR, Role.ADAPTER),
                exchange.withdrawals::onEnd);
        add(
                new CancelWithdrawalDecoder(),
                EnumSet.of(Role.GATEWAY, Role.OPERATOR, Role.ACCOUNTS),
                exchange.withdrawals::onCancel);
    }

    boolean isWellFormed(final ModelCommand command) {
        final Kind kind = kinds.get(command.templateId);
        if (kind == null || command.blockLength < kind.length) {
            return false;
        }
        if (command.templateId == ReplaceOrderDecoder.TEMPLATE_ID) {
            return ModelReplacements.hasOneOrder(command);
        }
        if (command.templateId == NewOrderListDecoder.TEMPLATE_ID) {
            return ModelNewLists.hasWholeGroup(command);
        }
        return command.templateId == MassQuoteDecoder.TEMPLATE_ID
                ? ModelBatch.hasWholeGroup(command)
                : command.isFixed();
    }

    /** Whether the command needs an encoding version that is not active yet. Its rejection is not stored. */
    boolean isDormant(final ModelCommand command) {
        return command.templateId == CancelWithdrawalDecoder.TEMPLATE_ID && exchange.state.encodingVersion < 14;
    }

    boolean mayBeSentBy(final ModelCommand command, final Role role) {
        if (role == Role.GATEWAY && command.templateId == SetAccountLimitsDecoder.TEMPLATE_ID) {
            final ModelAccount account = exchange.state.accounts.get(command.account);
            return account != null && account.master != account;
        }
        if (role == Role.OPERATOR && command.templateId == CancelOrderDecoder.TEMPLATE_ID) {
            return true;
        }
        if (role == Role.OPERATOR && command.templateId == AcknowledgeJournalDecoder.TEMPLATE_ID) {
            return exchange.state.encodingVersion >= 14;
        }
        return role != null && kinds.get(command.templateId).roles.contains(role);
    }

    void carryOut(final ModelCommand command) {
        kinds.get(command.templateId).handler.accept(command);
    }

    private void add(
            final int templateId, final int length, final Set<Role> roles, final Consumer<ModelCommand> handler) {
        kinds.put(templateId, new Kind(length, roles, handler));
    }
}
