package io.unidatum.exchange.cli.settings;

import java.util.List;
import java.util.Map;

/** Assigns each setting to a section of the manual's page on configuration. */
final class SettingTopic {
    /** Patterns for the names of settings that several processes share, or that form a group within one. */
    private static final List<Map.Entry<String, String>> BY_NAME = List.of(
            Map.entry("DATA_DIR|LOG_(LEVEL|FORMAT)|(BIND|OWN)_HOST|AERON_FOLDER|IDLE_STRATEGY", "All processes"),
            Map.entry("CLUSTER_(HOSTS|BASE_PORT)", "Finding the cluster"),
            Map.entry("(WITNESS|STANDBY|PROMOTION).*", "Second site"),
            Map.entry("TRACE_.*", "Tracing"),
            Map.entry("BINARY_.*", "Binary API"),
            Map.entry("FIX_.*", "FIX"),
            Map.entry("BRAND_.*", "Branding"),
            Map.entry("WEBHOOKS_.*", "Webhooks"),
            Map.entry("BACKUP_STATUS", "Backups"),
            Map.entry("POSTGRES_.*", "PostgreSQL"),
            Map.entry("REDIS_.*", "Redis"),
            Map.entry("DECOIN_GATE_(?!URL).*", "DeCoin gate"),
            Map.entry("VAULT_(?!URL).*|NETWORKS_FILE", "Vault and networks"),
            Map.entry(".*_HEAP_MB", "Heaps"));

    private static final Map<String, String> BY_COMMAND = Map.of(
            "node", "Nodes",
            "gateway", "Gateways",
            "market-data", "Market data",
            "ledger", "Ledger adapter",
            "accounts", "User accounts",
            "admin", "Administration",
            "desk", "The operators' page",
            "backups", "Backups",
            "run", "Development");

    private SettingTopic() {}

    /** Returns the heading for a setting: by its name, or else by the first command that uses it. */
    static String of(final SettingTable.Entry entry) {
        return BY_NAME.stream()
                .filter(topic -> entry.name().matches(topic.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> BY_COMMAND.getOrDefault(entry.commands().get(0), "Other settings"));
    }
}
