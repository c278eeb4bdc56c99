package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of comparing the nodes' versions of a block. Only transfers that affect the exchange's addresses are
 * compared, since node implementations may report others differently.
 *
 * @param block the first node's version.
 * @param accounts the account id of each deposit address.
 * @param changes the balance changes that every node reports, plus those of the disputed deposits.
 * @param deposits the deposits that every node reports.
 * @param disputed deposits on which the nodes disagree, each with the lowest reported amount. They are recorded so that
 *     customers and operators can see them, but are held.
 * @param doubts the reason for each transaction that is set aside, by id.
 */
public record AgreedBlock(
        Block block,
        Map<String, Long> accounts,
        List<Change> changes,
        List<Arrival> deposits,
        List<Arrival> disputed,
        Map<String, String> doubts) {
    /**
     * Compares the versions.
     *
     * @param wallets the exchange's addresses that belong to no account.
     * @return empty if the nodes have different blocks, or do not agree on what the exchange itself has paid. A third
     *     party cannot cause that, and payments could not be tracked beyond such a block.
     */
    public static Optional<AgreedBlock> of(
            final List<Block> versions, final Map<String, Long> accounts, final List<String> wallets) {
        final Predicate<String> isOurs = address -> accounts.containsKey(address) || wallets.contains(address);
        final Block first = versions.get(0);
        final Map<String, String> doubts = new LinkedHashMap<>();
        for (final Block version : versions) {
            if (!version.hash().equals(first.hash())
                    || !version.coins().equals(first.coins())
                    || version.doubts().stream()
                            .anyMatch(doubt -> !doubt.hasReceipt() && isOurs.test(doubt.sender()))) {
                return Optional.empty();
            }
            version.doubts().forEach(doubt -> doubts.putIfAbsent(doubt.transaction(), doubt.reason()));
        }
        final Map<String, Change> fees = lowestFees(versions, wallets);
        final Votes<Change> changes = Votes.of(versions, version -> sums(version.changes(), isOurs).stream()
                .map(change -> change.isFee() ? fees.getOrDefault(change.transaction(), change) : change)
                .toList());
        final Set<List<String>> senders = Stream.concat(changes.unanimous().stream(), changes.others().stream())
                .filter(Change::isFee)
                .map(fee -> List.of(fee.transaction(), fee.address()))
                .collect(Collectors.toSet());
        if (changes.others().stream()
                .anyMatch(change -> change.units().signum() < 0
                        && senders.contains(List.of(change.transaction(), change.address())))) {
            return Optional.empty();
        }
        final Votes<Arrival> deposits = Votes.of(versions, version -> version.arrivals().stream()
                .filter(arrival -> accounts.containsKey(arrival.address()))
                .toList());
        Stream.concat(
                        changes.others().stream().map(Change::transaction),
                        deposits.others().stream().map(Arrival::transaction))
                .forEach(id -> doubts.putIfAbsent(id, "the nodes disagree about what it paid"));
        final List<Arrival> disputed = lowest(deposits.others());
        final Set<Change> recorded = new LinkedHashSet<>(changes.unanimous());
        disputed.forEach(each ->
                recorded.add(new Change(each.transaction(), each.address(), each.asset(), each.units(), false)));
        return Optional.of(
                new AgreedBlock(first, accounts, List.copyOf(recorded), deposits.unanimous(), disputed, doubts));
    }

    /** Returns a copy restricted to the given transactions. */
    public AgreedBlock only(final Set<String> ids) {
        final Map<String, String> remaining = new LinkedHashMap<>(doubts);
        remaining.keySet().retainAll(ids);
        return new AgreedBlock(
                block,
                accounts,
                changes.stream()
                        .filter(each -> ids.contains(each.transaction()))
                        .toList(),
                deposits.stream()
                        .filter(each -> ids.contains(each.transaction()))
                        .toList(),
                disputed.stream()
                        .filter(each -> ids.contains(each.transaction()))
                        .toList(),
                remaining);
    }

    /**
     * Returns the lowest fee that any node reports for each of the wallets' transactions, by transaction id. A node
     * that cannot serve a large receipt reports only an upper bound.
     */
    private static Map<String, Change> lowestFees(final List<Block> versions, final List<String> wallets) {
        return versions.stream()
                .flatMap(version -> version.changes().stream())
                .filter(change -> change.isFee() && wallets.contains(change.address()))
                .collect(Collectors.toMap(
                        Change::transaction, fee -> fee, BinaryOperator.minBy(Comparator.comparing(fee -> fee.units()
                                .abs()))));
    }

    /** Adds up the parts of a payment, whose order and number may differ between tracers. */
    private static Collection<Change> sums(final List<Change> changes, final Predicate<String> isOurs) {
        final Map<List<Object>, Change> sums = new LinkedHashMap<>();
        for (final Change change : changes) {
            if (isOurs.test(change.address())) {
                sums.merge(
                        List.of(
                                change.transaction(),
                                change.address(),
                                change.asset(),
                                change.isFee(),
                                change.units().signum()),
                        change,
                        (sum, part) -> new Change(
                                sum.transaction(),
                                sum.address(),
                                sum.asset(),
                                sum.units().add(part.units()),
                                sum.isFee()));
            }
        }
        return sums.values();
    }

    private static List<Arrival> lowest(final List<Arrival> claims) {
        final Map<List<String>, Arrival> lowest = new LinkedHashMap<>();
        for (final Arrival claim : claims) {
            lowest.merge(
                    List.of(claim.transaction(), claim.address(), claim.asset()),
                    claim,
                    BinaryOperator.minBy(Comparator.comparing(Arrival::units)));
        }
        return List.copyOf(lowest.values());
    }

    /** Items that every node reports, and items that only some report. */
    private record Votes<T>(List<T> unanimous, List<T> others) {
        static <T> Votes<T> of(final List<Block> versions, final Function<Block, Collection<T>> facts) {
            final Map<T, Integer> counts = new LinkedHashMap<>();
            for (final Block version : versions) {
                new LinkedHashSet<>(facts.apply(version)).forEach(fact -> counts.merge(fact, 1, Integer::sum));
            }
            final Votes<T> votes = new Votes<>(new ArrayList<>(), new ArrayList<>());
            counts.forEach((fact, count) -> (count == versions.size() ? votes.unanimous : votes.others).add(fact));
            return votes;
        }
    }
}
