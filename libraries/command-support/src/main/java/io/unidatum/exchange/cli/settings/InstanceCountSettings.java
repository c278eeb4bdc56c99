package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;

/** Settings for the number of instances of each component that {@code run} starts. Read-only after parsing. */
public final class InstanceCountSettings extends SettingGroup {
    @Setting(
            name = "GATEWAYS",
            max = 9,
            allowed = "a number",
            text = "Number of gateways that `run` starts. Gateway I listens on REST_PORT + I, WS_PORT + I and "
                    + "BINARY_PORT + I, and on the three ports from FIX_PORT + 3 I")
    public int gateways = 1;

    @Setting(
            name = "MARKET_DATA_PUBLISHERS",
            max = 9,
            allowed = "a number",
            text = "Number of market data publishers that `run` starts; only one writes to Redis. Publisher I uses "
                    + "MARKET_DATA_PORT + I and MARKET_DATA_STATUS_PORT + I")
    public int marketDataPublishers = 1;

    @Setting(
            name = "LEDGERS",
            max = 9,
            allowed = "a number",
            text = "Number of ledger adapters that `run` starts, one active and the others standing by. Adapter I "
                    + "uses LEDGER_STATUS_PORT + I. With more than 1, `run` also starts a gate: see DECOIN_GATE_URL")
    public int ledgers = 1;
}
