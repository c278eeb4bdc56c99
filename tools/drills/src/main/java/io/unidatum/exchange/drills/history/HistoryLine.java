package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.annotation.JsonInclude;

/** A line of a history file: either an invocation, which has a client, or a completion, which has an outcome. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
record HistoryLine(
        long id,
        String client,
        String gateway,
        long account,
        RecordedRequest request,
        long ns,
        long sentAtMs,
        Outcome outcome,
        String code,
        RecordedResponse answer) {}
