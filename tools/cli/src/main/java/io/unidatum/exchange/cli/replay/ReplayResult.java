package io.unidatum.exchange.cli.replay;

/**
 * The statistics of a replay.
 *
 * @param unknownOrders messages about orders that predate the file and match no seeded level.
 * @param outOfOrder requests that took effect before an earlier request.
 * @param elapsedNs the time from the first message to the last response.
 */
record ReplayResult(
        long messages,
        long requests,
        long skipped,
        long unknownOrders,
        long refused,
        long outOfOrder,
        long rowsCompared,
        long rowsDiffering,
        long elapsedNs) {}
