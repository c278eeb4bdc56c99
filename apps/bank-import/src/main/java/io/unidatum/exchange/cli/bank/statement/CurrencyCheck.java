package io.unidatum.exchange.cli.bank.statement;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a file that is a statement in another currency, by its title, its headings and its balances. */
record CurrencyCheck(Sheet sheet, Reading reading, Asset asset) {
    /** A code or a sign counts unless it is an ordinary word. Other names count beside a number or label. */
    private static final Pattern NAME = Pattern.compile("(?<!\\p{L})(?!(?i:all)\\b)(?:"
            + "(?!(?:BOB|CUP|GEL|MAD|PEN|RON|SOS|TOP|TRY) \\p{L})(?:[A-Z]{3}|Ft|Kč|zł|\\p{Sc})(?!\\p{L})"
            + "|(?<=[0-9] ?|\\(|(?iu:currency|währung|devise|divisa|moneda|waluta)\\W{1,3})[\\p{L}\\p{Sc}]+"
            + "|[\\p{L}\\p{Sc}]+(?= ?[-+]?[0-9]))");

    Optional<String> problem() {
        return foreignTitle().or(this::foreignColumn);
    }

    /** A statement of several currencies names them all, and each row has its own. */
    private Optional<String> foreignTitle() {
        final Map<String, Long> named = new LinkedHashMap<>();
        // A statement that was appended to another has its title among the rows.
        final Stream<Line> laterTitles = sheet.lines().stream().filter(line -> !line.hasData());
        for (final Line line :
                Stream.concat(sheet.title().stream(), laterTitles).toList()) {
            final String text = Texts.plain(String.join(" ", line.cells()));
            Stream.concat(
                            NAME.matcher(text).results().map(MatchResult::group),
                            Currencies.spelledOutIn(text, asset.name()))
                    .filter(Currencies::isKnown)
                    .forEach(name -> named.putIfAbsent(name, line.number()));
        }
        final boolean namesAsset = named.keySet().removeIf(name -> Currencies.means(name, asset.name()));
        return named.entrySet().stream()
                .filter(first -> !(namesAsset && reading.has(Column.CURRENCY)))
                .findFirst()
                .map(first -> "line " + first.getValue() + " names the currency " + first.getKey()
                        + ": name the file's asset, or delete that line if the amounts are in " + asset.name());
    }

    private Optional<String> foreignColumn() {
        final List<Integer> indexes = reading.has(Column.CURRENCY)
                ? reading.indexes(Column.AMOUNT, Column.CREDIT)
                : reading.indexes(Column.AMOUNT, Column.CREDIT, Column.BALANCE);
        return indexes.stream()
                .filter(index -> sheet.header().isForeign(index, asset)
                        || index == reading.index(Column.BALANCE) && sheet.isMostly(index, this::hasForeignUnit))
                .findFirst()
                .map(index ->
                        "the column " + Texts.quote(sheet.header().line().cell(index)) + " is not in " + asset.name());
    }

    private boolean hasForeignUnit(final String cell) {
        final String unit = cell.replaceAll("[^\\p{L}\\p{Sc}]", "");
        return Currencies.isKnown(unit) && !Currencies.means(unit, asset.name());
    }
}
