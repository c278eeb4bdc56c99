package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a file that is a statement in another currency, by its title, its headings and its balances. */
record CurrencyCheck(Sheet sheet, Reading reading, Asset asset) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{Sc}]+");

    /** These codes are also words and names, as in "ALL TRANSACTIONS". */
    private static final Pattern ORDINARY_WORD =
            Pattern.compile("ALL|(?:BOB|CUP|GEL|MAD|PEN|RON|SOS|TOP|TRY)(?= \\p{L})");

    /** A sign or a code in lower case counts only beside a number, or in a line with one of these words. */
    private static final Pattern CURRENCY_LABEL = Pattern.compile(
            "currency|ccy|wahrung|waehrung|devise|deviza|divisa|moneda|moeda|waluta|penznem|parabirimi");

    private static final Pattern BESIDE_NUMBER = Pattern.compile("[0-9] ?#|# ?[-+]?[0-9]");

    Optional<String> problem() {
        return foreignTitle().or(this::foreignColumn);
    }

    /** A statement of several currencies names them all, and each row has its own. */
    private Optional<String> foreignTitle() {
        final Map<String, Long> named = new LinkedHashMap<>();
        sheet.title().forEach(line -> currenciesIn(line).forEach(name -> named.putIfAbsent(name, line.number())));
        final boolean namesAsset = named.keySet().removeIf(name -> Currencies.means(name, asset.name()));
        if (namesAsset && reading.has(Column.CURRENCY)) {
            return Optional.empty();
        }
        return named.entrySet().stream()
                .findFirst()
                .map(first -> "line " + first.getValue() + " names the currency " + first.getKey() + ", not "
                        + asset.name() + ": name the file's asset. If the amounts are in " + asset.name()
                        + ", delete that line");
    }

    private static List<String> currenciesIn(final Line line) {
        final String text = Texts.plain(String.join(" ", line.cells()));
        final boolean isLabelled = CURRENCY_LABEL.matcher(Texts.key(text)).find();
        final List<String> found = new ArrayList<>(Currencies.spelledOutIn(text));
        for (final Matcher word = WORD.matcher(text); word.find(); ) {
            if (!Currencies.isKnown(word.group())) {
                continue;
            }
            final String surroundings = text.substring(Math.max(0, word.start() - 2), word.start()) + "#"
                    + text.substring(word.end(), Math.min(text.length(), word.end() + 3));
            final boolean isCode = word.group().matches("[A-Z]{3}")
                    && !ORDINARY_WORD
                            .matcher(text)
                            .region(word.start(), text.length())
                            .lookingAt();
            final boolean isSign = Currencies.isSign(word.group())
                    && BESIDE_NUMBER.matcher(surroundings).find();
            if (isCode || isSign || isLabelled && !word.group().matches("[Aa]ll")) {
                found.add(word.group());
            }
        }
        return found;
    }

    private Optional<String> foreignColumn() {
        final List<Integer> indexes = reading.has(Column.CURRENCY)
                ? reading.indexes(Column.AMOUNT, Column.CREDIT)
                : reading.indexes(Column.AMOUNT, Column.CREDIT, Column.BALANCE);
        return indexes.stream()
                .filter(index -> sheet.header().isForeign(index, asset)
                        || index == reading.index(Column.BALANCE) && sheet.isMostly(index, this::hasForeignUnit))
                .findFirst()
                .map(index -> "the column " + sheet.header().name(index) + " is not in " + asset.name()
                        + ": name the file's asset");
    }

    private boolean hasForeignUnit(final String cell) {
        return Currencies.isKnown(Cells.unit(cell)) && !Currencies.means(Cells.unit(cell), asset.name());
    }
}
