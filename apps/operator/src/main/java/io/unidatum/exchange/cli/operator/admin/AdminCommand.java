package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.operator.admin.accounts.AccountActions;
import io.unidatum.exchange.cli.operator.admin.accounts.ApiKeyAction;
import io.unidatum.exchange.cli.operator.admin.accounts.CancelOrderAction;
import io.unidatum.exchange.cli.operator.admin.accounts.CloseAccountAction;
import io.unidatum.exchange.cli.operator.admin.accounts.FeeActions;
import io.unidatum.exchange.cli.operator.admin.accounts.PeopleActions;
import io.unidatum.exchange.cli.operator.admin.accounts.RiskActions;
import io.unidatum.exchange.cli.operator.admin.accounts.StatementAction;
import io.unidatum.exchange.cli.operator.admin.cluster.CapacityAction;
import io.unidatum.exchange.cli.operator.admin.cluster.ClusterActions;
import io.unidatum.exchange.cli.operator.admin.cluster.InitAction;
import io.unidatum.exchange.cli.operator.admin.cluster.RetentionActions;
import io.unidatum.exchange.cli.operator.admin.cluster.StatusPageActions;
import io.unidatum.exchange.cli.operator.admin.funds.CollectFeesAction;
import io.unidatum.exchange.cli.operator.admin.funds.DepositInstructionsAction;
import io.unidatum.exchange.cli.operator.admin.funds.FundActions;
import io.unidatum.exchange.cli.operator.admin.funds.HeldActions;
import io.unidatum.exchange.cli.operator.admin.funds.ImportAction;
import io.unidatum.exchange.cli.operator.admin.funds.RevenueCommand;
import io.unidatum.exchange.cli.operator.admin.markets.AssetActions;
import io.unidatum.exchange.cli.operator.admin.markets.CreateInstrumentAction;
import io.unidatum.exchange.cli.operator.admin.markets.InstrumentTermsAction;
import io.unidatum.exchange.cli.operator.admin.markets.ListingActions;
import io.unidatum.exchange.cli.operator.admin.markets.StatusActions;
import io.unidatum.exchange.cli.operator.admin.report.ReportCommand;
import io.unidatum.exchange.cli.operator.admin.withdrawals.ChecksAction;
import io.unidatum.exchange.cli.operator.admin.withdrawals.EndWithdrawalAction;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalActions;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;

/** {@code exchange admin}: the parent command of the operator actions. */
@Command(
        name = "admin",
        description = {
            "Administers a running exchange with an operator's key (OPERATOR_KEY_FILE).",
            "Each change is recorded in the journal; the response has its sequence. A reject says why and "
                    + "exits with 1."
        },
        subcommands = {
            InitAction.class,
            AccountActions.CreateAccount.class,
            AccountActions.SubAccount.class,
            AccountActions.SetAccount.class,
            CloseAccountAction.class,
            StatementAction.class,
            ApiKeyAction.class,
            FundActions.Deposit.class,
            FundActions.Adjust.class,
            ImportAction.class,
            DepositInstructionsAction.class,
            WithdrawalActions.Rules.class,
            WithdrawalActions.Listing.class,
            EndWithdrawalAction.class,
            ChecksAction.class,
            HeldActions.class,
            PeopleActions.class,
            AssetActions.CreateAsset.class,
            AssetActions.SetAsset.class,
            CreateInstrumentAction.class,
            ListingActions.Reschedule.class,
            InstrumentTermsAction.class,
            ListingActions.Delist.class,
            ListingActions.Relist.class,
            FeeActions.FeeTier.class,
            FeeActions.VolumeTier.class,
            FeeActions.MarketFees.class,
            CollectFeesAction.class,
            RevenueCommand.class,
            ReportCommand.class,
            StatusActions.SetStatus.class,
            StatusActions.Halt.class,
            StatusActions.Resume.class,
            StatusActions.Rules.class,
            StatusPageActions.Announce.class,
            StatusPageActions.Retract.class,
            RiskActions.AccountLimits.class,
            CancelOrderAction.class,
            RiskActions.MassCancel.class,
            RiskActions.KillSwitch.class,
            ClusterActions.Principal.class,
            ClusterActions.Snapshot.class,
            ClusterActions.StateHash.class,
            ClusterActions.EncodingVersion.class,
            CapacityAction.class,
            RetentionActions.Consumers.class,
            RetentionActions.Consumer.class,
            RetentionActions.Retention.class,
            RetentionActions.Space.class,
            ShowCommand.class
        })
public final class AdminCommand extends CommandGroup implements UsesRunningSettings {}
