package io.unidatum.exchange.benchmarks.path;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Linux's counts of context switches and sent UDP datagrams, for the whole machine including the load generator. */
record KernelCounters(long switches, long datagrams) {
    static KernelCounters read() throws IOException {
        return parse(Files.readAllLines(Path.of("/proc/stat")), Files.readAllLines(Path.of("/proc/net/snmp")));
    }

    static KernelCounters parse(final List<String> stat, final List<String> snmp) {
        final List<List<String>> udp = rows(snmp, "Udp: ");
        final int column = udp.get(0).indexOf("OutDatagrams");
        return new KernelCounters(
                Long.parseLong(rows(stat, "ctxt ").get(0).get(1)),
                Long.parseLong(udp.get(1).get(column)));
    }

    KernelCounters since(final KernelCounters before) {
        return new KernelCounters(switches - before.switches, datagrams - before.datagrams);
    }

    private static List<List<String>> rows(final List<String> lines, final String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> List.of(line.split(" ")))
                .toList();
    }
}
