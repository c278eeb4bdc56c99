package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.CrashPoints;
import io.unidatum.exchange.decoin.CrashPoints.FundsStep;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** The configuration of {@link Funds}. It must not be modified once in use. */
public final class FundsContext {
    @Setting(
            name = "DEPOSIT_CONFIRMATIONS",
            label = "BLOCKS",
            max = 10_000,
            allowed = "a number of blocks",
            text = "Number of blocks after which a deposit is credited, including its own. `run` uses 1 for its own "
                    + "node")
    public int depositConfirmations = 6;

    @Setting(
            name = "WITHDRAWAL_CONFIRMATIONS",
            label = "BLOCKS",
            max = 10_000,
            allowed = "a number of blocks",
            text = "Number of blocks after which a withdrawal is complete, including that of its payout")
    public int withdrawalConfirmations = 1;

    @Setting(
            name = "WITHDRAWAL_NETWORK_FEE",
            label = "AMOUNT",
            min = 0,
            max = Long.MAX_VALUE - 1,
            allowed = "a whole number of base units (10^-8)",
            text = "Fee, in base units of DEC, that a payout pays to the chain; at most the withdrawal's own fee")
    public long networkFee;

    @Setting(
            name = "SWEEP_MINIMUM",
            label = "AMOUNT",
            max = Long.MAX_VALUE - 1,
            allowed = "a whole number of base units (10^-8)",
            text = "Balance, in base units of DEC, at which a deposit address is emptied into its custody wallet; "
                    + "less is moved only when a withdrawal needs it")
    public long sweepMinimum = 100_000;

    /** The seed for deposit addresses, loaded on first use. */
    public Path seedFile;

    /** An alternative to the seed file. */
    public TransferSigner signer;

    /** The interval at which the node and the database are polled. */
    public long pollMs = 500;

    /** The delay before a failed operation is retried. */
    public long retryMs = 2_000;

    public long commandTimeoutMs = 10_000;

    /** The time that a withdrawal may wait before the health report shows the reason. */
    public long timeoutMs = 30_000;

    /** The most by which the cluster's clock is assumed to be ahead of this host's. */
    long clockSkewMs = 60_000;

    /** Wraps the cluster gateway, so that refunds can be cleared with the vault first. */
    public UnaryOperator<CommandGateway> guard = UnaryOperator.identity();

    /** Hooks at which tests simulate a crash. */
    CrashPoints<FundsStep> crashPoints = CrashPoints.none();

    void conclude() {
        SettingField.check(this);
        Checks.check(pollMs > 0 && retryMs > 0 && commandTimeoutMs > 0, "times must be positive");
        Checks.check(signer != null || seedFile != null, "deposit addresses have no keys: set CUSTODY_SEED_FILE");
    }

    synchronized TransferSigner signer() throws IOException {
        if (signer == null) {
            signer = new TransferSigner(MasterSeed.load(seedFile));
        }
        return signer;
    }
}
