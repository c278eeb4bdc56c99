package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Some machines lose their power in one moment: their processes die, and their disks lose what was not flushed. */
public final class PowerCut extends Kill {
    private final String who;
    private final List<VolatileDisk> disks;
    private String loss = "";

    /**
     * Creates it.
     *
     * @param victims all processes that use the disks.
     */
    public PowerCut(
            final RunningExchange exchange,
            final String who,
            final List<String> victims,
            final Collection<VolatileDisk> disks) {
        super(exchange, who, victims);
        this.who = who;
        this.disks = List.copyOf(disks);
    }

    @Override
    public String description() {
        return "power cut at " + who + loss;
    }

    /** The disks first: a process that was killed before would finish its flush. */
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
