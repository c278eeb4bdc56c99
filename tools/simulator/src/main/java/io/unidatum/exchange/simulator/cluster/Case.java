package io.unidatum.exchange.simulator.cluster;

import java.util.function.Consumer;

/** The scripted fault sequences, each with the rule that it tests. */
enum Case {
    EARLIER_LEADER(Rule.MAY_FOLLOW, Scripts::earlierLeader),
    FOREIGN_TAIL(Rule.IS_LOG_OF_TERM, Scripts::foreignTail),
    UNRECORDED_TERM(Rule.MUST_RECORD_TERM, Scripts::unrecordedTerm),
    STALE_REPORT(Rule.IS_REPORT_OF_TERM, Scripts::staleReport),
    LATE_ANNOUNCEMENT(Rule.MAY_TRUNCATE, Scripts::lateAnnouncement),
    LATER_COMMIT(Rule.IS_COMMIT_OF_TERM, Scripts::laterCommit),
    FLIPPED_TERM(Rule.CHECK_RECORDING_LOG, Scripts::flippedTerm),
    ZEROED_SECTOR(Rule.CHECK_LOG_END, Scripts::zeroedSector);

    final Rule rule;
    final Consumer<Scripts> script;

    Case(final Rule rule, final Consumer<Scripts> script) {
        this.rule = rule;
        this.script = script;
    }
}
