package io.unidatum.exchange.cli.operator.monitor;

import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A process to monitor, with the host:port that serves its health and metrics. */
public record MonitoredProcess(String name, Kind kind, String endpoint) {
    /** Returns the instances of a component. All but the first have their index appended to the name. */
    public static List<MonitoredProcess> copies(final String name, final Kind kind, final List<String> endpoints) {
        return IntStream.range(0, endpoints.size())
                .mapToObj(i -> new MonitoredProcess(i == 0 ? name : name + "-" + i, kind, endpoints.get(i)))
                .toList();
    }

    public static List<MonitoredProcess> nodes(final List<MemberEndpoints> members) {
        return members.stream()
                .map(member -> new MonitoredProcess("node-" + member.memberId(), Kind.NODE, member.status()))
                .toList();
    }

    /** All processes of an exchange that have metrics; gateways are given as host:port. */
    public static List<MonitoredProcess> all(
            final List<MemberEndpoints> members, final List<String> gateways, final GatewaySettings readers) {
        final List<MonitoredProcess> processes = new ArrayList<>(nodes(members));
        processes.addAll(copies("gateway", Kind.GATEWAY, gateways));
        processes.addAll(copies("market-data", Kind.MARKET_DATA, readers.publishers()));
        processes.addAll(copies("ledger", Kind.LEDGER, readers.ledgerStatus.all()));
        return processes;
    }

    /** The type of a process, with the prefix used in its metric names. */
    public enum Kind {
        NODE("node"),
        GATEWAY("gateway"),
        MARKET_DATA("market_data"),
        LEDGER("ledger");

        private final String prefix;

        Kind(final String prefix) {
            this.prefix = prefix;
        }

        public String prefix() {
            return prefix;
        }
    }
}
