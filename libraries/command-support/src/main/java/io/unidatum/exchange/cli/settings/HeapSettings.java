package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;

/**
 * The heap sizes. The launcher script reads them from the environment, because they are needed before the JVM starts.
 * They are declared here so that {@code run} validates them and passes them on.
 */
public final class HeapSettings extends SettingGroup {
    private static final long MIN_MB = 64;
    private static final long MAX_MB = 999_999;

    @Setting(
            name = "NODE_HEAP_MB",
            min = MIN_MB,
            max = MAX_MB,
            text = "Heap of a node or standby. Not set: 1280, or 4096 with JVM_PROFILE=server")
    private Long node;

    @Setting(
            name = "GATEWAY_HEAP_MB",
            min = MIN_MB,
            max = MAX_MB,
            text = "Heap of a gateway. Not set: 640, or 2304 with JVM_PROFILE=server")
    private Long gateway;

    @Setting(
            name = "MARKET_DATA_HEAP_MB",
            min = MIN_MB,
            max = MAX_MB,
            text = "Heap of a market data publisher. Not set: 256, or 1024 with JVM_PROFILE=server")
    private Long marketData;

    @Setting(
            name = "LEDGER_HEAP_MB",
            min = MIN_MB,
            max = MAX_MB,
            text = "Heap of a ledger adapter. Not set: 256, or 1024 with JVM_PROFILE=server")
    private Long ledger;

    @Setting(
            name = "OTHER_HEAP_MB",
            min = MIN_MB,
            max = MAX_MB,
            text = "Heap of each other process and command. Not set: 512")
    private Long other;

    /** Returns the name of the setting for a process such as {@code gateway} or {@code node-1}. */
    public static String nameFor(final String process) {
        return switch (process.replaceFirst("-[0-9]+$", "")) {
            case "node" -> "NODE_HEAP_MB";
            case "gateway" -> "GATEWAY_HEAP_MB";
            case "market-data" -> "MARKET_DATA_HEAP_MB";
            case "ledger" -> "LEDGER_HEAP_MB";
            default -> "OTHER_HEAP_MB";
        };
    }
}
