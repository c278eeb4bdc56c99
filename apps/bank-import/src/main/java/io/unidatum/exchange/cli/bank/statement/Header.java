package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A line that is taken for the headings of the columns. */
record Header(Line line) {
    private static final int MAX_HEADING_LENGTH = 80;

    /** A heading with a unit, such as {@code Amount (EUR)}, {@code Betrag in €} or {@code AmountUSD}. */
    private static final Pattern WITH_UNIT =
            Pattern.compile("(.+?)(?:[ _(\\[]+(?i:in |en )?|(?<=[a-z])(?=[A-Z]{3}))([\\p{L}\\p{N}\\p{Sc}]+)[)\\]]?");

    /** A column whose heading suggests a meaning. The lowest rank fits best. */
    record Match(int index, Column column, int rank) {}

    /** Returns the meanings that the headings suggest, the best first. */
    List<Match> matches(final Asset asset) {
        final List<Match> matches = new ArrayList<>();
        for (int index = 0; index < width(); index++) {
            final Matcher parts = withUnit(index, asset);
            final String key = Texts.key(parts == null ? line.cell(index) : parts.group(1));
            for (final Column column : Column.values()) {
                final int rank = column.rank(key);
                if (rank >= 0) {
                    matches.add(new Match(index, column, rank));
                }
            }
        }
        matches.sort(Comparator.comparing((final Match match) -> isForeign(match.index(), asset))
                .thenComparing(Match::rank));
        return matches;
    }

    /** Whether a heading names a currency other than the asset. */
    boolean isForeign(final int index, final Asset asset) {
        final Matcher parts = withUnit(index, asset);
        return parts != null && !Currencies.means(parts.group(2), asset.name());
    }

    int width() {
        return line.cells().size();
    }

    /**
     * Finds a column by its number or its heading.
     *
     * @throws UserError if there is no such column, or more than one.
     */
    int find(final String name) {
        if (name.matches("[1-9][0-9]{0,2}") && Integer.parseInt(name) <= width()) {
            return Integer.parseInt(name) - 1;
        }
        final int[] found = IntStream.range(0, width())
                .filter(index -> Texts.key(line.cell(index)).equals(Texts.key(name)))
                .toArray();
        if (found.length != 1) {
            throw new UserError(
                    "line " + line.number() + " has " + (found.length == 0 ? "no column " : "several columns ")
                            + Texts.quote(name) + ": give its number, from 1 to " + width());
        }
        return found[0];
    }

    /** Identifies the header, whatever its case, punctuation and delimiter. The ledger keeps the result. */
    String fingerprint() {
        final String keys = line.cells().stream().map(Texts::key).collect(Collectors.joining("\n"));
        return HexFormat.of().formatHex(Sha256.of(keys.stripTrailing().getBytes(StandardCharsets.UTF_8)));
    }

    /** Splits a heading into its name and its unit. Returns null if it names no currency. */
    private Matcher withUnit(final int index, final Asset asset) {
        final Matcher parts = WITH_UNIT.matcher(line.cell(index));
        final boolean hasUnit = line.cell(index).length() <= MAX_HEADING_LENGTH
                && parts.matches()
                && (Currencies.isKnown(parts.group(2)) || asset.name().equalsIgnoreCase(parts.group(2)));
        return hasUnit ? parts : null;
    }
}
