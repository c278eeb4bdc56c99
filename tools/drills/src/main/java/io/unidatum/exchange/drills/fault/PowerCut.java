package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Simulates a simultaneous power failure: processes are killed, and their disks lose unflushed writes. */
public final class PowerCut extends Kill {
    private final String role;
    private final List<VolatileDisk> disks;
    private String loss = "";

    /** Creates the fault; {@code victims} must include every process that uses the disks. */
    public PowerCut(
            final RunningExchange exchange,
            final String role,
            final List<String> victims,
            final Collection<VolatileDisk> disks) {
        super(exchange, role, victims);
        this.role = role;
        this.disks = List.copyOf(disks);
    }

    @Override
    public String description() {
        return "power cut at " + role + loss;
    }

    /** Fails the disks first, because a process killed earlier would still complete its pending flush. */
    @Override
    void kill(final Processes processes, final List<String> victims) {
        disks.forEach(VolatileDisk::beginToFail);
        loss = disks.stream()
                .map(VolatileDisk::awaitFailure)
                .map(disk -> disk.lost() + " of " + disk.written())
                .collect(Collectors.joining(", ", " (unflushed sectors lost: ", ")"));
        processes.killWithChildren(victims, () -> disks.forEach(VolatileDisk::switchOff));
        disks.forEach(VolatileDisk::switchOnAgain);
    }
}
