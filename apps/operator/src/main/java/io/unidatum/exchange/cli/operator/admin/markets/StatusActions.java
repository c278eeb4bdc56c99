package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.RateConverter;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesEncoder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that change the trading status and rules of instruments. */
public final class StatusActions {
    private static final String ALL = "all";
    private static final String EVERY = "Every instrument";

    private StatusActions() {}

    /** {@code exchange admin status}. */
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
    public static final class SetStatus extends StatusAction {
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
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Change a market’s state")
                    .about("Limits what a market accepts, or opens it with an auction.")
                    .field("STATUS", "State", "")
                    .field("--for", "For how long", "Only for a halt or an auction. Empty: until somebody changes it.")
                    .choice("open", "Open: all orders")
                    .choice("post-only", "Post only: orders that do not trade at once")
                    .choice("cancel-only", "Cancel only: cancels and smaller quantities")
                    .choice("halted", "Halted: cancels only")
                    .choice("auction", "Auction: orders are collected, then trade at one price");
        }

        @Override
        public void run(final OperatorClient client) {
            set(client, symbol, parseStatus(status), duration == null ? 0 : Durations.parseStatusLength(duration));
        }
    }

    /** {@code exchange admin halt}. */
    @Command(
            name = "halt",
            description = "Halts trading: only cancels are accepted.",
            footer = {"", "When a halt of all instruments ends, each returns to its earlier status."})
    public static final class Halt extends StatusAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument, or 'all'")
        private String symbol;

        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "How long it lasts, such as 30s or 5m; default: until an operator resumes trading")
        private String duration;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Halt a market")
                    .stops()
                    .field("--for", "For how long", "Empty: until somebody opens it.");
        }

        @Override
        public void run(final OperatorClient client) {
            set(client, symbol, InstrumentStatus.HALTED, duration == null ? 0 : Durations.parseStatusLength(duration));
        }
    }

    /** {@code exchange admin resume}. */
    @Command(
            name = "resume",
            description = "Resumes trading. Orders of an auction trade first.",
            footer = {
                "",
                "After 'halt all', 'resume all' returns each instrument to its earlier status.",
                "Paused withdrawals stay paused: see 'exchange admin held'."
            })
    public static final class Resume extends StatusAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument, or 'all'")
        private String symbol;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Open a market");
        }

        @Override
        public void run(final OperatorClient client) {
            set(client, symbol, InstrumentStatus.OPEN, 0);
        }
    }

    /** {@code exchange admin instrument-rules}. */
    @Command(
            name = "instrument-rules",
            description = "Changes an instrument's rules. Options that you leave out keep their value; open "
                    + "orders stay.",
            footer = {
                "",
                "Example: exchange admin instrument-rules DEC/USD --collar 5%% --halt 5m --auction 1m",
                "An order that would trade more than 5 %% from the last price then halts DEC/USD for 5 minutes, "
                        + "and an auction of 1 minute opens it again."
            })
    public static final class Rules extends AdminAction {
        public static final String MAX_QUANTITY = "--max-quantity";
        public static final String PROTECTION_BAND = "--protection-band";
        public static final String COLLAR = "--collar";
        public static final String HALT = "--halt";
        public static final String AUCTION = "--auction";

        @Parameters(paramLabel = "SYMBOL", description = "An instrument")
        private String symbol;

        @Option(names = MAX_QUANTITY, paramLabel = "QUANTITY", description = "Largest quantity of one order")
        private String maxQuantity;

        @Option(
                names = PROTECTION_BAND,
                paramLabel = "PPM",
                converter = RateConverter.class,
                description = "How far market orders may trade beyond the best or reference price, such as 10%%, "
                        + "or 1 to 999999 parts per million")
        private Integer band;

        @Option(
                names = COLLAR,
                paramLabel = "PPM",
                converter = RateConverter.class,
                description = "An order that would trade further than this from the last price halts the "
                        + "instrument: such as 5%%, or up to 999999 parts per million; 0: no collar")
        private Integer collar;

        @Option(
                names = HALT,
                paramLabel = "TIME",
                description = "How long a halt by the collar lasts, up to 1d; 0: until an operator resumes trading")
        private String haltDuration;

        @Option(
                names = AUCTION,
                paramLabel = "TIME",
                description = "How long the auction after a timed halt lasts, up to 1d; 0: no auction")
        private String auctionDuration;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Change a market’s rules")
                    .about("Open orders stay.")
                    .field(
                            COLLAR,
                            "Price collar",
                            "An order that would trade further from the last price halts the market. 0: no collar.")
                    .field(HALT, "Halt after the collar is hit", "Up to a day. 0: until somebody opens it.")
                    .field(AUCTION, "Auction after a timed halt", "Up to a day. 0: no auction.");
        }

        @Override
        public void run(final OperatorClient client) {
            final ExchangeView view = view();
            final InstrumentView now = instrument(view, symbol);
            final long largest = maxQuantity == null ? now.maxOrderQuantity() : decimal(maxQuantity);
            final MarketRules rules = new MarketRules(
                    band == null ? now.protectionBand() : band,
                    collar == null ? now.collar() : collar,
                    haltDuration == null ? now.haltDuration() : Durations.parseStatusLength(haltDuration),
                    auctionDuration == null ? now.auctionDuration() : Durations.parseStatusLength(auctionDuration));
            rules.check();
            final MarketTerms terms = MarketTerms.of(view, now).withMaxQuantity(largest);
            terms.check();
            final MarketWarnings warnings = new MarketWarnings(terms, now.lastPrice());
            final List<String> notes = new ArrayList<>(warnings.ofCollar(rules.collar()));
            notes.addAll(warnings.ofProtectionBand(rules.band()));
            final OmittedOptions omitted = OmittedOptions.of(view);
            applyAndReport(
                    client,
                    commands -> commands.setInstrumentRules()
                            .instrumentId(now.instrumentId())
                            .maxOrderQuantity(omitted.field(
                                    maxQuantity, largest, SetInstrumentRulesEncoder.maxOrderQuantityNullValue()))
                            .haltDurationNs(omitted.field(
                                    haltDuration, rules.haltNs(), SetInstrumentRulesEncoder.haltDurationNsNullValue()))
                            .auctionDurationNs(omitted.field(
                                    auctionDuration,
                                    rules.auctionNs(),
                                    SetInstrumentRulesEncoder.auctionDurationNsNullValue()))
                            .protectionBand(omitted.field(
                                    band, rules.band(), SetInstrumentRulesEncoder.protectionBandNullValue()))
                            .collar(omitted.field(collar, rules.collar(), SetInstrumentRulesEncoder.collarNullValue()))
                            .reason(reason(reason)),
                    now.symbol() + " has new rules: " + rules.describe() + ", largest order "
                            + Echo.amount(largest, terms.base()),
                    notes);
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
    public static String describe(final InstrumentStatus status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private abstract static class StatusAction extends AdminAction {
        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        final void set(
                final OperatorClient client,
                final String symbol,
                final InstrumentStatus status,
                final long durationNs) {
            final boolean all = symbol.equalsIgnoreCase(ALL);
            final InstrumentView instrument = all ? null : instrument(view(), symbol);
            if (durationNs != 0 && status != InstrumentStatus.HALTED && status != InstrumentStatus.AUCTION) {
                throw Rejects.error(RejectReason.INVALID_DURATION);
            }
            if (!all && instrument.listing() != ListingState.LISTED) {
                throw notListed(instrument, status);
            }
            final AdminRequest request = commands -> commands.setInstrumentStatus()
                    .instrumentId(all ? 0 : instrument.instrumentId())
                    .status(status)
                    .reason(reason(reason))
                    .durationNs(durationNs);
            final String predicate = " is " + (status == InstrumentStatus.AUCTION ? "in an auction" : describe(status))
                    + (durationNs == 0 ? "" : " for " + Durations.format(durationNs));
            if (!all) {
                applyAndReport(client, request, instrument.symbol() + predicate);
            } else if (status == InstrumentStatus.HALTED) {
                haltAll(client, request, EVERY + predicate);
            } else {
                setAll(client, request, status, EVERY + predicate);
            }
        }

        private static UserError notListed(final InstrumentView market, final InstrumentStatus status) {
            final String name = market.symbol();
            final String advice;
            if (market.isDelisted()) {
                advice = "it does not trade until 'exchange admin relist " + name + "'";
            } else if (status == InstrumentStatus.HALTED) {
                advice = "it does not trade yet, and 'exchange admin reschedule " + name
                        + " --announced' keeps it closed";
            } else {
                advice = "open it with 'exchange admin reschedule " + name + " --now'";
            }
            return new UserError("rejected, " + RejectReason.NOT_LISTED + ": " + name + " " + Opening.describe(market)
                    + ": " + advice);
        }

        /** Reads the state only after the halt, so that reading can neither delay nor fail it. */
        private void haltAll(final OperatorClient client, final AdminRequest request, final String done) {
            if (client.isDryRun()) {
                beforeChange(client, done + System.lineSeparator() + endOfHalt());
            }
            final CommandResult result = applyAndReport(client, request, done);
            out().flush();
            if (result.firstSequence() == 0) {
                out().println("No status has changed");
            }
            out().println(endOfHalt());
        }

        private String endOfHalt() {
            final MarketStatuses statuses;
            try {
                statuses = MarketStatuses.read(state());
            } catch (final UserError ex) {
                return unreadable(ex);
            }
            final String closed = statuses.closedAfterHalt();
            return closed.isEmpty()
                    ? "When the halt ends, every instrument opens again"
                    : "When the halt ends, these do not open: " + closed;
        }

        private void setAll(
                final OperatorClient client,
                final AdminRequest request,
                final InstrumentStatus status,
                final String done) {
            if (client.isDryRun()) {
                beforeChange(client, done + expectedExceptions(status));
            }
            final CommandResult result = apply(client, request);
            final String sequence = Echo.sequence(result);
            try {
                out().println(done + except(MarketStatuses.read(state()).otherThan(status)) + sequence);
            } catch (final UserError ex) {
                out().println(done + sequence);
                out().println(unreadable(ex));
            }
            if (result.firstSequence() == 0) {
                out().println("No status has changed");
            }
        }

        /** The state names them only for the end of a halt of all. Otherwise they are known after the command. */
        private String expectedExceptions(final InstrumentStatus status) {
            final MarketStatuses statuses = MarketStatuses.read(state());
            return except(
                    status == InstrumentStatus.OPEN && statuses.isHaltingAll()
                            ? statuses.closedAfterHalt()
                            : "any that is not listed, or that a halt of all instruments leaves in its earlier status");
        }

        private static String except(final String instruments) {
            return instruments.isEmpty() ? "" : ", except " + instruments;
        }

        private static String unreadable(final UserError cause) {
            return Echo.warning(
                    "some instruments may stay closed, but the state cannot be read: " + cause.getMessage());
        }
    }
}
