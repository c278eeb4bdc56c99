package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that change the trading status and rules of instruments. */
final class StatusActions {
    private static final String ALL = "all";

    private StatusActions() {}

    @Command(
            name = "status",
            description = {
                "Sets an instrument's status.",
                "open         everything",
                "post-only    only orders that rest without trading",
                "cancel-only  cancels, and smaller quantities",
                "halted       cancels only",
                "auction      orders are collected, and trade at one price once the status changes to open or "
                        + "post-only"
            },
            footer = {
                "",
                "Example: exchange admin status DEC/USD auction --for 2m --reason \"opening\"",
                "With --for, an auction opens the instrument by itself, and a halt ends in an auction if the "
                        + "instrument's rules have one."
            })
    static final class SetStatus extends StatusAction {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "An instrument, or 'all'")
        private String symbol;

        @Parameters(
                index = "1",
                paramLabel = "STATUS",
                completionCandidates = Statuses.class,
                description = "open, post-only, cancel-only, halted or auction")
        private String status;

        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "With halted or auction: how long it lasts, such as 30s or 5m")
        private String duration;

        @Override
        void run(final OperatorClient client) {
            set(client, symbol, parseStatus(status), duration == null ? 0 : Durations.parse(duration));
        }
    }

    @Command(name = "halt", description = "Halts trading: only cancels are accepted.")
    static final class Halt extends StatusAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument, or 'all'")
        private String symbol;

        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "How long it lasts, such as 30s or 5m; default: until an operator resumes trading")
        private String duration;

        @Override
        void run(final OperatorClient client) {
            set(client, symbol, InstrumentStatus.HALTED, duration == null ? 0 : Durations.parse(duration));
        }
    }

    @Command(name = "resume", description = "Resumes trading. Orders of an auction trade first.")
    static final class Resume extends StatusAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument, or 'all'")
        private String symbol;

        @Override
        void run(final OperatorClient client) {
            set(client, symbol, InstrumentStatus.OPEN, 0);
        }
    }

    @Command(
            name = "instrument-rules",
            aliases = "rules",
            description = "Changes an instrument's rules. Options that you leave out keep their value; open "
                    + "orders stay.",
            footer = {
                "",
                "Example: exchange admin instrument-rules DEC/USD --collar 50000 --halt 5m --auction 1m",
                "An order that would trade more than 5 %% from the last price then halts DEC/USD for 5 minutes, "
                        + "and an auction of 1 minute opens it again."
            })
    static final class Rules extends AdminAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument")
        private String symbol;

        @Option(names = "--max-quantity", paramLabel = "QUANTITY", description = "Largest quantity of one order")
        private String maxQuantity;

        @Option(
                names = "--protection-band",
                paramLabel = "PPM",
                description = "How far market orders may trade beyond the best price, 1 to 999999 parts per million")
        private Integer band;

        @Option(
                names = "--collar",
                paramLabel = "PPM",
                description = "An order that would trade further than this from the last price halts the "
                        + "instrument; up to 999999; 0: no collar")
        private Integer collar;

        @Option(
                names = "--halt",
                paramLabel = "TIME",
                description = "How long a halt by the collar lasts, up to 1d; 0: until an operator resumes trading")
        private String haltDuration;

        @Option(
                names = "--auction",
                paramLabel = "TIME",
                description = "How long the auction after a timed halt lasts, up to 1d; 0: no auction")
        private String auctionDuration;

        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        void run(final OperatorClient client) {
            final InstrumentView now = instrument(view(), symbol);
            applyAndReport(
                    client,
                    commands -> commands.setInstrumentRules()
                            .instrumentId(now.instrumentId())
                            .maxOrderQuantity(maxQuantity == null ? now.maxOrderQuantity() : decimal(maxQuantity))
                            .haltDurationNs(haltDuration == null ? now.haltDuration() : Durations.parse(haltDuration))
                            .auctionDurationNs(
                                    auctionDuration == null ? now.auctionDuration() : Durations.parse(auctionDuration))
                            .protectionBand(band == null ? now.protectionBand() : band)
                            .collar(collar == null ? now.collar() : collar)
                            .reason(reason(reason)),
                    now.symbol() + " has new rules");
        }
    }

    static final class Statuses implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(InstrumentStatus.values())
                    .filter(status -> status != InstrumentStatus.NULL_VAL)
                    .map(StatusActions::describe)
                    .iterator();
        }
    }

    /** Parses a status name from the command line. */
    static InstrumentStatus parseStatus(final String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "open" -> InstrumentStatus.OPEN;
            case "post-only" -> InstrumentStatus.POST_ONLY;
            case "cancel-only" -> InstrumentStatus.CANCEL_ONLY;
            case "halted" -> InstrumentStatus.HALTED;
            case "auction" -> InstrumentStatus.AUCTION;
            default ->
                throw new UserError(text + " is not a status: write open, post-only, cancel-only, halted or auction");
        };
    }

    /** Formats a status for display. */
    static String describe(final InstrumentStatus status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private abstract static class StatusAction extends AdminAction {
        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        final void set(
                final OperatorClient client,
                final String symbol,
                final InstrumentStatus status,
                final long durationNs) {
            final boolean all = symbol.equalsIgnoreCase(ALL);
            final InstrumentView instrument = all ? null : instrument(view(), symbol);
            applyAndReport(
                    client,
                    commands -> commands.setInstrumentStatus()
                            .instrumentId(all ? 0 : instrument.instrumentId())
                            .status(status)
                            .reason(reason(reason))
                            .durationNs(durationNs),
                    (all ? "Every instrument" : instrument.symbol()) + " is " + describe(status)
                            + (durationNs == 0 ? "" : " for " + Durations.format(durationNs)));
        }
    }
}
