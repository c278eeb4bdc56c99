package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.cli.settings.HeapSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that can run on a host, and the memory it may take with {@code JVM_PROFILE=server}. */
enum HostProcess {
    NODE("node", 4096, 2048),
    GATEWAY(ProcessNames.GATEWAY, 2304, 768),
    MARKET_DATA(ProcessNames.MARKET_DATA, 1024, 0),
    LEDGER(ProcessNames.LEDGER, 1024, 0),
    ACCOUNTS(ProcessNames.ACCOUNTS, 512, 512),
    VAULT(ProcessNames.VAULT, 512, 512),
    GATE(ProcessNames.GATE, 512, 512),
    DESK("desk", 512, 512),
    BACKUPS("backups", 512, 512);

    private final String command;
    private final int defaultHeapMb;
    private final int otherMb;

    HostProcess(final String command, final int defaultHeapMb, final int otherMb) {
        this.command = command;
        this.defaultHeapMb = defaultHeapMb;
        this.otherMb = otherMb;
    }

    String command() {
        return command;
    }

    int serverGib() {
        final String given = System.getenv().getOrDefault(HeapSettings.nameFor(command), "");
        final int heapMb = given.matches("[0-9]{1,6}") ? Integer.parseInt(given) : defaultHeapMb;
        return (int) Math.ceil((heapMb + otherMb) / 1024.0);
    }

    /**
     * Parses process names in forms such as {@code node}, {@code exchange@market-data} or {@code Market_Data}.
     *
     * @throws UserError if a name is unknown; the message lists the valid names.
     */
    static Set<HostProcess> of(final List<String> names) {
        final Set<HostProcess> parts = EnumSet.noneOf(HostProcess.class);
        for (final String name : names) {
            final String plain = name.strip()
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-')
                    .replaceFirst("^exchange@", "")
                    .replaceFirst("\\.service$", "");
            parts.add(Stream.of(values())
                    .filter(part -> part.command.equals(plain))
                    .findFirst()
                    .orElseThrow(() -> new UserError("'" + name + "' is none of the processes "
                            + Stream.of(values()).map(HostProcess::command).collect(Collectors.joining(", ")))));
        }
        return parts;
    }
}
