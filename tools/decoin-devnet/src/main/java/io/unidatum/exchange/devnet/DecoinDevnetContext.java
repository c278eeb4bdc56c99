package io.unidatum.exchange.devnet;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Configuration for a {@link DecoinDevnet}. Not thread safe; do not modify it after launch. */
public final class DecoinDevnetContext {
    /** Maximum value of a block in base units, including the reward, with the validator's default stake. */
    public static final long STOCK_BLOCK_CAP = 900_000;

    /** Maximum value of a block with a raised stake, which is effectively unlimited. */
    public static final long RAISED_BLOCK_CAP = Long.MAX_VALUE - 1;

    private static final long MINIMUM_STAKE = 1_000;
    private static final long CAP_PER_STAKE = 100;

    /** The host name or address to bind. */
    public String host = "127.0.0.1";

    /** Tests use 0 to bind an ephemeral port. */
    @Setting(name = "DECOIN_DEVNET_PORT", text = "Port of the development DeCoin node")
    public int port = 11_080;

    /** The directory from which the caller derives {@link #dataFile}. The node itself does not read this field. */
    @Setting(
            name = "DECOIN_DEVNET_DIR",
            text = "Folder in which the development DeCoin node stores its chain; not set: in memory only. `run` uses "
                    + "DATA_DIR/decoin-devnet")
    public Path directory;

    /** The real node's block interval is 2,000 ms. */
    @Setting(name = "DECOIN_BLOCK_MS", text = "Time between two blocks of the development DeCoin node")
    public int blockIntervalMs = 1_000;

    /** Transfers above this rate are queued. */
    @Setting(
            name = "DECOIN_DEVNET_RATE",
            min = 0,
            text = "Transfers per second that the development DeCoin node accepts; 0 = no limit. Real nodes accept "
                    + "170 to 1000")
    public int transfersPerSecond;

    /**
     * Simulated response times range from half of this median to almost three times the median. This approximates a
     * real node, whose responses took from 3.4 ms to 16 ms, with a median of 5.8 ms.
     */
    @Setting(
            name = "DECOIN_DEVNET_ANSWER_MS",
            min = 0,
            text = "Median response time of the development DeCoin node; 0 = none. Real nodes need 6 ms")
    public int medianResponseMs;

    @Setting(
            name = "DECOIN_DEVNET_RAISED_STAKE",
            text = "Whether blocks of the development DeCoin node carry any amount, as with a raised stake, or only "
                    + "the default 900000 base units. `run` switches it on by default")
    public boolean raisedStake;

    /** The maximum number of transactions per block. The default is the real node's limit. */
    public int maxTransactionsPerBlock = 2_000;

    /** Duration of the API stall each time the miner attempts a block over the value cap. */
    public long overCapStallMs = 3_000;

    /**
     * Whether to accept unsigned transfers from minting senders such as {@code "system"}, which fund development
     * accounts. Real nodes always accept them.
     */
    public boolean systemTransfers = true;

    /** The file that persists the chain across restarts; null keeps it in memory only, as the real node does. */
    public Path dataFile;

    /** The source of block timestamps, in seconds since 1970. */
    public LongSupplier clockSeconds = () -> System.currentTimeMillis() / 1_000;

    void conclude() {
        SettingField.check(this);
        Checks.check(maxTransactionsPerBlock > 0, "maxTransactionsPerBlock must be above 0");
        Checks.check(overCapStallMs >= 0, "overCapStallMs must not be negative");
    }

    /** The maximum total of a block's transfers and reward in base units: (validator's stake - 1,000) x 100. */
    long blockCap() {
        return raisedStake ? RAISED_BLOCK_CAP : STOCK_BLOCK_CAP;
    }

    /** The validator stake that corresponds to {@link #blockCap}. */
    long stake() {
        return MINIMUM_STAKE + blockCap() / CAP_PER_STAKE;
    }
}
