package io.unidatum.exchange.client.binary;

/** Remembers the latest of some commands, in order to tell which earlier ones they have overtaken. Not thread safe. */
final class Progress {
    private long latest;
    private long latestExceptCancels;

    void add(final InFlightCommand flight) {
        latest = Math.max(latest, flight.index);
        if (!flight.isCancel()) {
            latestExceptCancels = Math.max(latestExceptCancels, flight.index);
        }
    }

    /** Whether one of the commands was submitted after this one. Cancels do not overtake each other. */
    boolean hasOvertaken(final InFlightCommand flight) {
        return flight.index < (flight.isCancel() ? latestExceptCancels : latest);
    }

    void clear() {
        latest = 0;
        latestExceptCancels = 0;
    }
}
