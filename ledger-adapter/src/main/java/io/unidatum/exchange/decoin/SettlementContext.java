package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import io.unidatum.exchange.runtime.time.SteadyClock;
import java.net.URI;
import java.nio.file.Path;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** The configuration of {@link Settlement}. Not thread safe; it must not be modified once in use. */
public final class SettlementContext {
    /** A block's capacity in base units, unless the validator's stake was raised at launch. */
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

    /**
     * Accounts are spread over the wallets by their id. Fewer settle faster, but the default must stay: an exchange
     * that refills an empty database relies on it to find all its wallets.
     */
    @Setting(
            name = "CUSTODY_WALLETS",
            max = 256,
            allowed = "a number of wallets",
            text = "Number of pooled custody wallets. Cannot be changed once the exchange has settled")
    public int custodyWallets = 8;

    /** Clearing wallets advance DEC to custody wallets whose incoming funds are not yet confirmed. */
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

    /** Includes the block reward. If null, the cap is derived from the validator's stake. */
    @Setting(
            name = "DECOIN_BLOCK_CAP",
            label = "AMOUNT",
            max = Long.MAX_VALUE - 1,
            allowed = "a whole number of base units (10^-8)",
            text = "Maximum DEC, in base units, per block of the DeCoin node; default and upper limit: what the stake "
                    + "of its validator allows")
    public Long blockCap;

    /** If this is disabled, as in production, a shortage of DEC raises an alert instead. */
    @Setting(
            name = "DECOIN_DEVELOPMENT_FUNDING",
            text = "Development only: missing DEC is created on the node by unsigned transfers. `run` switches it on "
                    + "for its own node")
    public boolean developmentFunding;

    /** The DeCoin node. */
    public URI nodeUrl;

    /** The secret shared with the gate. */
    public String gateSecret = "";

    /** The file of the master seed from which the wallets' keys are derived. Read when settlement starts. */
    public Path seedFile;

    /**
     * An optional file of retired seeds. Their wallets are drained into those of the current seed, but their deposit
     * addresses stay in use.
     */
    public Path oldSeedFile;

    /** An alternative to the seed file. */
    public TransferSigner signer;

    /** How many transfers may be pending before new windows wait; at most 2,000. */
    public int maxPending = 1_500;

    /** The length up to which windows grow while storing them is slow. */
    public long maxPacedWindowMs = 500;

    /** How many confirmations one transaction records, during which no window opens and nothing is posted. */
    public int confirmationsPerCommit = 50;

    /** How often pending transfers are looked up. The health report is renewed at least as often. */
    public long pollMs = 500;

    public long requestTimeoutMs = 5_000;

    /**
     * The time for which the node must report an in-doubt transfer as unknown before it is posted again. It must exceed
     * the longest time that the node can take to process a request.
     */
    public long inDoubtMs = 5_000;

    /** The time after acceptance at which a pending transfer counts as stuck and raises an alert. */
    public long stuckAfterMs = 60_000;

    /** How often the wallets' balances on chain are compared with the records. */
    public long auditMs = 30_000;

    /** The delay before a failed operation is retried. */
    public long retryMs = 1_000;

    /** The clock must not jump, or an in-doubt period could end early and a transfer be posted twice. */
    public EpochClock clock = new SteadyClock(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);

    /** Hooks at which tests simulate a crash. */
    public CrashPoints<SettlementStep> crashPoints = CrashPoints.none();

    /** Creates the deposit and withdrawal work that shares the settlement thread. */
    public FundsWork.Factory funds = transfers -> FundsWork.NONE;

    /** Updates records that are older than the chain, at an operator's request. */
    public Recovery recovery = Recovery.NONE;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a setting is invalid.
     */
    public void conclude() {
        SettingField.check(this);
        Checks.check(
                maxPending >= 1 && maxPending <= MAX_PENDING_LIMIT, "maxPending must be 1 to " + MAX_PENDING_LIMIT);
        Checks.check(confirmationsPerCommit >= 1, "confirmationsPerCommit must be positive");
        Checks.check(
                pollMs > 0 && requestTimeoutMs > 0 && inDoubtMs >= 0 && stuckAfterMs > 0 && auditMs > 0 && retryMs > 0,
                "times must be positive");
        Checks.check(
                signer != null || seedFile != null,
                "settlement has no keys: set CUSTODY_SEED_FILE to the file with the custody wallets' seed");
    }

    /** The delay after which a pending transfer that no block has shown is looked up by id. */
    long lookUpAfterMs() {
        return LATE_AFTER_POLLS * pollMs;
    }
}
