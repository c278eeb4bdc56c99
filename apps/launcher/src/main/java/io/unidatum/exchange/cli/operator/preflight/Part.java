package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.ProcessNames;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that can run on a host, and the memory it may take with {@code JVM_PROFILE=server}. */
enum Part {
    NODE("node", 6),
    GATEWAY(ProcessNames.GATEWAY, 2),
    MARKET_DATA(ProcessNames.MARKET_DATA, 1),
    LEDGER(ProcessNames.LEDGER, 1),
    ACCOUNTS(ProcessNames.ACCOUNTS, 1),
    VAULT(ProcessNames.VAULT, 1),
    GATE(ProcessNames.GATE, 1),
    DESK("desk", 1),
    BACKUPS("backups", 1);

    private final String command;
    private final int serverGib;

    Part(final String command, final int serverGib) {
        this.command = command;
        this.serverGib = serverGib;
    }

    String command() {
        return command;
    }

    int serverGib() {
        return serverGib;
    }

    /**
     * Parses process names in forms such as {@code node}, {@code exchange@market-data} or {@code Market_Data}.
     *
     * @throws UserError if a name is unknown; the message lists the valid names.
     */
    static Set<Part> of(final List<String> names) {
        final Set<Part> parts = EnumSet.noneOf(Part.class);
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
                            + Stream.of(values()).map(Part::command).collect(Collectors.joining(", ")))));
        }
        return parts;
    }
}
