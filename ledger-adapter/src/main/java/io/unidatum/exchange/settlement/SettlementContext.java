package io.unidatum.exchange.settlement;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import io.unidatum.exchange.runtime.time.SteadyClock;
import io.unidatum.exchange.settlement.CrashPoints.SettlementStep;
import io.unidatum.exchange.settlement.decoin.TransferSigner;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** What {@link Settlement} needs to know. Not thread safe; not to be changed afterwards. */
public final class SettlementContext {
    /** Base units that a node's block carries unless its validator's stake was raised at launch. */
    public static final long STOCK_BLOCK_CAP = 900_000;

    private static final int MAX_PENDING_LIMIT = 2_000;
    private static final long LATE_AFTER_POLLS = 10;

    @Setting(
            name = "DECOIN_GATE_URL",
            text = "The gate that passes transfers to the DeCoin node; required with several ledger adapters. Not "
                    + "set: transfers go straight to the node. With LEDGERS above 1, `run` starts a gate of its own")
    public URI gateUrl;

    @Setting(
            name = "CUSTODY_MODE",
            label = "MODE",
            text = "Whether accounts share a few wallets on the chain (pooled) or have one each (segregated). Cannot "
                    + "be changed once the exchange has settled")
    public CustodyMode custodyMode = CustodyMode.POOLED;

    /** Accounts are spread over the wallets by their id. */
    @Setting(
            name = "CUSTODY_WALLETS",
            max = 256,
            allowed = "a number of wallets",
            text = "Number of pooled custody wallets. Cannot be changed once the exchange has settled")
    public int custodyWallets = 8;

    /** The float bridges what is not yet confirmed. */
    @Setting(
            name = "CLEARING_WALLETS",
            max = 256,
            allowed = "a number of wallets",
            text = "Number of clearing wallets; their float is the DEC balance of account 3. Cannot be changed once "
                    + "the exchange has settled")
    public int clearingWallets = 4;

    @Setting(
            name = "SETTLEMENT_WINDOW_MS",
            text = "Minimum period of trading that one settlement nets; grows automatically when the node is slow")
    public int windowMs = 20;

    /** Read by whoever adds the reconciliation to the ledger adapter. */
    @Setting(
            name = "RECONCILE_INTERVAL_S",
            min = 0,
            text = "Pause between reconciliations of state machine, ledger and chain; 0 = none")
    public Duration reconcileInterval = Duration.ofSeconds(300);

    /** Null for what the node says of its validator's stake; the block's reward is included. */
    @Setting(
            name = "DECOIN_BLOCK_CAP",
            label = "AMOUNT",
            max = Long.MAX_VALUE - 1,
            allowed = "a whole number of base units (10^-8)",
            text = "Maximum DEC, in base units, per block of the DeCoin node; default and upper limit: what the stake "
                    + "of its validator allows")
    public Long blockCap;

    /** In production a shortage is an alert. */
    @Setting(
            name = "DECOIN_DEVELOPMENT_FUNDING",
            text = "Development only: missing DEC is created on the node by unsigned transfers. `run` switches it on "
                    + "for its own node")
    public boolean developmentFunding;

    /** Null: the exchange trades on, settlement waits. */
    public URI nodeUrl;

    /** The secret that the gate knows, too. */
    public String gateSecret = "";

    /** The file of the master seed from which the wallets' keys are derived. Read when settlement starts. */
    public Path seedFile;

    /**
     * The file of seeds that were replaced, which need not exist: their wallets are emptied into those of the present
     * one, and deposit addresses stay in use.
     */
    public Path oldSeedFile;

    /** Signs in place of a seed file: a signing service, say. */
    public TransferSigner signer;

    /** How many transfers may be pending before new windows wait; at most 2,000. */
    public int maxPending = 1_500;

    /** How often pending transfers are looked up. */
    public long pollMs = 500;

    public long requestTimeoutMs = 5_000;

    /**
     * For how long the node must say that it does not know a transfer whose fate is in doubt before that is posted
     * again; longer than the node ever sits on a request.
     */
    public long inDoubtMs = 5_000;

    /** How long after its acceptance a pending transfer counts as stuck, which is an alert. */
    public long stuckAfterMs = 60_000;

    /** How often the wallets' balances on chain are compared with the records. */
    public long auditMs = 30_000;

    /** The pause before something that failed is tried again. */
    public long retryMs = 1_000;

    /** With a clock that jumped, a period of doubt could end early, and a transfer be posted twice. */
    public EpochClock clock = new SteadyClock(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);

    /** How the duty cycle idles; null: it parks until something happens. */
    public Supplier<IdleStrategy> idleStrategySupplier;

    /** Where tests make the process die. */
    public CrashPoints<SettlementStep> crashPoints = CrashPoints.none();

    /** What works beside the windows, in their thread. */
    public FundsWork.Factory funds = transfers -> FundsWork.NONE;

    /** Brings records that are older than the chain up to date, when an operator says so. */
    public Recovery recovery = Recovery.NONE;

    /**
     * Validates.
     *
     * @throws IllegalArgumentException saying which setting is wrong.
     */
    public void conclude() {
        SettingField.check(this);
        Checks.check(
                maxPending >= 1 && maxPending <= MAX_PENDING_LIMIT, "maxPending must be 1 to " + MAX_PENDING_LIMIT);
        Checks.check(
                pollMs > 0 && requestTimeoutMs > 0 && inDoubtMs >= 0 && stuckAfterMs > 0 && auditMs > 0 && retryMs > 0,
                "times must be positive");
        Checks.check(
                signer != null || seedFile != null,
                "settlement has no keys: set CUSTODY_SEED_FILE to the file with the custody wallets' seed");
    }

    /** After what time a pending transfer that was found in no block is looked up by its id. */
    long lookUpAfterMs() {
        return LATE_AFTER_POLLS * pollMs;
    }
}
