package io.unidatum.exchange.cli.bank.statement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the pages and statements that are missing between those of a file and those that were imported before. */
final class StatementGaps {
    private StatementGaps() {}

    /** Reports only the gaps that border on a page of the file. */
    static Set<String> between(final List<StatementPage> pages, final List<StatementPage> imported) {
        final Map<String, NavigableSet<StatementPage>> byAccount = Stream.concat(pages.stream(), imported.stream())
                .collect(Collectors.groupingBy(
                        StatementPage::account, Collectors.toCollection(() -> new TreeSet<>(StatementPage.ORDER))));
        final Set<String> gaps = new LinkedHashSet<>();
        for (final StatementPage page : pages) {
            gaps.add(gap(byAccount.get(page.account()).lower(page), page));
            gaps.add(gap(page, byAccount.get(page.account()).higher(page)));
        }
        gaps.remove(null);
        return gaps;
    }

    /** Returns null if nothing is missing. Either page is null at an end of the account's pages. */
    private static String gap(final StatementPage before, final StatementPage after) {
        if (before != null && !before.isLast()) {
            final boolean continues = after != null && after.page() == before.page() + 1;
            return continues ? null : "page " + (before.page() + 1) + " of " + before.name() + " is missing";
        } else if (after != null && after.page() > 1) {
            return "page " + (after.page() - 1) + " of " + after.name() + " is missing";
        } else if (before == null || after == null) {
            return null;
        } else if (before.number() != null && after.number() != null && after.number() > before.number() + 1) {
            return "the statements between the numbers " + before.number() + " and " + after.number() + " are missing";
        } else if (before.closing() == null
                || after.opening() == null
                || before.closing().compareTo(after.opening()) == 0) {
            return null;
        }
        return "a statement may be missing: " + before.name() + " closes with "
                + before.closing().toPlainString() + ", but " + after.name() + " has the opening balance "
                + after.opening().toPlainString();
    }
}
