package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.BackupSettings;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Chooses the backups to keep. Only days and months that have a pair count, so an outage ages nothing out.
 *
 * @param newest the number of most recent pairs.
 * @param days the number of days, in UTC, of which the first pair is kept.
 * @param months the number of months of which the first pair is kept.
 */
record Generations(int newest, int days, int months) {
    /** A backup, in the folder or in the off-site repository. */
    interface Member {
        Instant time();

        boolean hasNodes();

        boolean hasDatabase();

        /** Whether it is a pair that has been restored and reconciled. */
        boolean isRehearsed();

        default boolean isPair() {
            return hasNodes() && hasDatabase();
        }
    }

    static Generations of(final BackupSettings settings) {
        return new Generations(settings.kept, settings.keptDaily, settings.keptMonthly);
    }

    static YearMonth month(final Instant time) {
        return YearMonth.from(day(time));
    }

    /** Returns those of the backups, given oldest first, that belong to no generation. */
    <T extends Member> List<T> expired(final List<T> backups) {
        final List<T> pairs = backups.stream().filter(Member::isPair).toList();
        final Set<T> kept = new HashSet<>(last(backups, newest));
        kept.addAll(last(pairs, newest));
        kept.addAll(last(firstOfEach(pairs, Generations::day), days));
        kept.addAll(last(firstOfEach(pairs, Generations::month), months));
        return dispensable(backups).stream()
                .filter(backup -> !kept.contains(backup))
                .toList();
    }

    /** Returns all backups except the newest pair, the newest rehearsed pair, and the newest copy of each part. */
    static <T extends Member> List<T> dispensable(final List<T> backups) {
        final List<Predicate<Member>> kinds =
                List.of(Member::isPair, Member::isRehearsed, Member::hasNodes, Member::hasDatabase);
        final List<T> rest = new ArrayList<>(backups);
        kinds.forEach(kind -> rest.removeAll(last(backups.stream().filter(kind).toList(), 1)));
        return rest;
    }

    private static LocalDate day(final Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private static <T extends Member> List<T> firstOfEach(final List<T> backups, final Function<Instant, ?> period) {
        final Map<Object, T> firsts = new LinkedHashMap<>();
        backups.forEach(backup -> firsts.putIfAbsent(period.apply(backup.time()), backup));
        return List.copyOf(firsts.values());
    }

    private static <T> List<T> last(final List<T> list, final int count) {
        return list.subList(Math.max(0, list.size() - count), list.size());
    }
}
