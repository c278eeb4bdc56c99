package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.Names;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.RateConverter;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.runtime.settings.Rates;
import io.unidatum.exchange.sbe.order.CreateInstrumentEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin create-instrument}. */
@Command(
        name = "create-instrument",
        description = "Creates an instrument, which opens at once unless it is announced. Repeating it has no effect.",
        footer = {
            "",
            "Example: exchange admin create-instrument 5 ETH/BTC --tick 0.000001 --lot 0.01 --max-quantity 10000",
            "Example: exchange admin create-instrument 6 SOL/USD --like ETH/USD --opens 2027-03-01T14:00Z",
            "Tick times lot must be a whole number of the quote's smallest units (0.00000001)."
        })
public final class CreateInstrumentAction extends AdminAction {
    public static final String MAX_QUANTITY = "--max-quantity";
    public static final String PROTECTION_BAND = "--protection-band";

    private static final int BAND = 100_000;

    @Parameters(index = "0", paramLabel = "ID", description = "Instrument number")
    private long instrumentId;

    @Parameters(index = "1", paramLabel = "SYMBOL", description = "BASE/QUOTE, of existing assets")
    private String symbol;

    @Option(
            names = "--like",
            paramLabel = "SYMBOL",
            description = "Copy this instrument's rules, and whichever of its terms you leave out")
    private String like;

    @Mixin
    private TermsOptions termsOptions;

    @Option(names = MAX_QUANTITY, paramLabel = "QUANTITY", description = "Largest quantity of one order")
    private String maxQuantity;

    @Option(
            names = PROTECTION_BAND,
            paramLabel = "PPM",
            converter = RateConverter.class,
            description = "How far market orders may trade beyond the best or reference price, in parts per "
                    + "million or with %%; default: " + BAND + ", which is 10%%")
    private Integer band;

    @Mixin
    private OpeningOptions openingOptions;

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "New market")
                .about("It opens at once, unless you announce it. It gets the collar and the halt times of "
                        + "the market that it copies.")
                .first("--like")
                .field("--like", "Copy from", "")
                .field("ID", "Number", "The next free one. Programs on the binary port use it.")
                .field("SYMBOL", "Trades", "Both assets must exist.", "PAIR")
                .none("--like", "Nothing");
    }

    @Override
    public void run(final OperatorClient client) {
        if (instrumentId < 1 || instrumentId > CreateInstrumentEncoder.instrumentIdMaxValue()) {
            throw new UserError(
                    "an instrument's number is from 1 to " + CreateInstrumentEncoder.instrumentIdMaxValue());
        }
        final String name = Names.symbol(symbol);
        final ExchangeView view = view();
        final InstrumentView model = like == null ? null : instrument(view, like);
        final MarketTerms terms = terms(view, name, model);
        final MarketRules copied = model == null ? MarketRules.withBand(BAND) : MarketRules.of(model);
        final MarketRules rules = new MarketRules(
                band == null ? copied.band() : band, copied.collar(), copied.haltNs(), copied.auctionNs());
        final Opening opening = openingOptions.appliedTo(Opening.AT_ONCE);
        final InstrumentView existing =
                view.instrument(name) == null ? view.instrument((int) instrumentId) : view.instrument(name);
        if (existing != null) {
            compareWith(view, existing, terms, rules, opening);
            return;
        }
        Names.checkNewSymbol(view, name);
        terms.check();
        rules.check();
        opening.check(client.clusterTimeNs());

        final MarketWarnings warnings = new MarketWarnings(terms, termsOptions.priceOr(0));
        final List<String> notes = new ArrayList<>(warnings.ofTerms(view));
        notes.addAll(warnings.ofProtectionBand(rules.band()));
        notes.addAll(warnings.ofCollar(rules.collar()));
        notes.addAll(opening.warnings(view, state()));
        applyAndReport(
                client,
                request(name, terms, rules.band(), opening),
                "Instrument " + name + " is created: " + facts(terms, rules) + ". It " + opening.describe(),
                notes);
        if (!rules.equals(MarketRules.withBand(rules.band()))) {
            applyAndReport(
                    client,
                    rules.request(instrumentId, terms.maxQuantity(), "like " + model.symbol()),
                    name + " has the rules of " + model.symbol() + ": " + rules.describe());
        }
    }

    private MarketTerms terms(final ExchangeView view, final String name, final InstrumentView model) {
        final String[] assets = name.split("/", -1);
        if (assets.length != 2 || assets[0].isEmpty() || assets[1].isEmpty() || assets[0].equals(assets[1])) {
            throw new UserError(symbol + " is not a symbol: write BASE/QUOTE, with two different assets");
        }
        if (model == null && (!termsOptions.hasSteps() || maxQuantity == null)) {
            throw new UserError("give --tick, --lot and --max-quantity, or an instrument to copy with --like");
        }
        final AssetView base = Names.assetNamed(view, assets[0]);
        final AssetView quote = Names.assetNamed(view, assets[1]);
        // A minimum order value means nothing in another quote asset.
        final boolean copiesMinimum = model != null && model.quoteAsset() == quote.assetId();
        return termsOptions.appliedTo(new MarketTerms(
                base,
                quote,
                model == null ? 0 : model.tickSize(),
                model == null ? 0 : model.lotSize(),
                copiesMinimum ? model.minNotional() : ProtocolLimits.MIN_NOTIONAL,
                maxQuantity == null ? model.maxOrderQuantity() : decimal(maxQuantity)));
    }

    private AdminRequest request(
            final String name, final MarketTerms terms, final int protectionBand, final Opening opening) {
        final InstrumentDefinition definition = new InstrumentDefinition(
                instrumentId,
                name,
                terms.base().assetId(),
                terms.quote().assetId(),
                terms.tick(),
                terms.lot(),
                terms.maxQuantity(),
                protectionBand);
        return definition.request(terms.minNotional(), opening);
    }

    private void compareWith(
            final ExchangeView view,
            final InstrumentView existing,
            final MarketTerms terms,
            final MarketRules rules,
            final Opening opening) {
        final String name = existing.symbol();
        final long existingId = Integer.toUnsignedLong(existing.instrumentId());
        if (existingId != instrumentId || !name.equals(Names.symbol(symbol))) {
            throw Rejects.error(RejectReason.ALREADY_EXISTS, name + " has number " + existingId);
        }
        final MarketTerms presentTerms = MarketTerms.of(view, existing);
        final MarketRules presentRules = MarketRules.of(existing);
        final String facts = facts(presentTerms, presentRules);
        if (!presentTerms.equals(terms) || presentRules.band() != rules.band()) {
            throw Rejects.error(
                    RejectReason.ALREADY_EXISTS, name + " has " + facts + ": see 'exchange admin instrument-terms'");
        }
        if (!opening.isSatisfiedBy(existing)) {
            throw Rejects.error(RejectReason.ALREADY_EXISTS, name + " " + Opening.describe(existing));
        }
        reportUnchanged("Instrument " + name + " exists already: " + facts + ". It " + Opening.describe(existing));
        // Copying the rules takes a second command, which an interruption may have left out.
        if (like != null && !presentRules.equals(rules)) {
            out().println(Echo.warning("its rules differ from those of " + Names.symbol(like)
                    + ": see 'exchange admin instrument-rules'"));
        }
    }

    private String facts(final MarketTerms terms, final MarketRules rules) {
        return "number " + instrumentId + ", " + terms.describe() + ", protection band " + Rates.describe(rules.band());
    }
}
