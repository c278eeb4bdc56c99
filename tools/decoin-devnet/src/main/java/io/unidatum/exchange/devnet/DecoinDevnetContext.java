package io.unidatum.exchange.devnet;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** How to start a {@link DecoinDevnet}. Not thread safe; not to be changed after the launch. */
public final class DecoinDevnetContext {
    /** Base units in one block, the reward included, while the validator's stake is the stock one. */
    public static final long STOCK_BLOCK_CAP = 900_000;

    /** Base units in one block once the validator's stake was raised far enough: no limit to speak of. */
    public static final long RAISED_BLOCK_CAP = Long.MAX_VALUE - 1;

    private static final long MINIMUM_STAKE = 1_000;
    private static final long CAP_PER_STAKE = 100;

    /** The host name or address to bind. */
    public String host = "127.0.0.1";

    /** For tests 0, for any free port. */
    @Setting(name = "DECOIN_DEVNET_PORT", text = "Port of the development DeCoin node")
    public int port = 11_080;

    /** Where {@link #dataFile} is kept; read by whoever sets it. */
    @Setting(
            name = "DECOIN_DEVNET_DIR",
            text = "Folder in which the development DeCoin node stores its chain; not set: in memory only. `run` uses "
                    + "DATA_DIR/decoin-devnet")
    public Path directory;

    /** 2,000 on the real node. */
    @Setting(name = "DECOIN_BLOCK_MS", text = "Time between two blocks of the development DeCoin node")
    public int blockIntervalMs = 1_000;

    /** Faster ones wait in line. */
    @Setting(
            name = "DECOIN_DEVNET_RATE",
            min = 0,
            text = "Transfers per second that the development DeCoin node accepts; 0 = no limit. Real nodes accept "
                    + "170 to 1000")
    public int transfersPerSecond;

    /** The slowest take almost three times as long. A real node was seen to take 3.4, 5.8 and 16 ms. */
    @Setting(
            name = "DECOIN_DEVNET_ANSWER_MS",
            min = 0,
            text = "Median response time of the development DeCoin node; 0 = none. Real nodes need 6 ms")
    public int typicalAnswerMs;

    @Setting(
            name = "DECOIN_DEVNET_RAISED_STAKE",
            text = "Whether blocks of the development DeCoin node carry any amount, as with a raised stake, or only "
                    + "the default 900000 base units. `run` switches it on by default")
    public boolean raisedStake;

    /** 2,000 on the real node. */
    public int maxTransactionsPerBlock = 2_000;

    /** For how long the API stalls each time the miner meets a block over the cap. */
    public long overCapStallMs = 3_000;

    /**
     * Whether unsigned transfers of {@code "system"} and the like are accepted, the source of development funds. No
     * real node has this switch: all take them.
     */
    public boolean systemTransfers = true;

    /** Keeps the chain for a restart; null for memory only, as in the real node. */
    public Path dataFile;

    /** Stamps blocks, in seconds since 1970. */
    public LongSupplier clockSeconds = () -> System.currentTimeMillis() / 1_000;

    void conclude() {
        SettingField.check(this);
        Checks.check(maxTransactionsPerBlock > 0, "maxTransactionsPerBlock must be above 0");
        Checks.check(overCapStallMs >= 0, "overCapStallMs must not be negative");
    }

    /**
     * The most that a block's transfers and its reward may sum up to, in base units: the validator's stake, less 1,000,
     * times 100.
     */
    long blockCap() {
        return raisedStake ? RAISED_BLOCK_CAP : STOCK_BLOCK_CAP;
    }

    /** What the validator must have staked for {@link #blockCap}. */
    long stake() {
        return MINIMUM_STAKE + blockCap() / CAP_PER_STAKE;
    }
}
