package io.unidatum.exchange.cli.operator.state;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads parts of the exchange's current state from the memory of a node. The cost follows the size of the result, not
 * that of the exchange or its journal, and neither gateways, PostgreSQL nor a quorum are needed.
 *
 * <p>No node serves accounts without an operator's key. A command without one rebuilds them from the snapshot and
 * journal in the nodes' archives. Thread safe.
 */
public final class StateSource {
    /**
     * The query timeout of CLI commands. Nodes serve no queries while they execute a cluster command, so it must exceed
     * the duration of the slowest one, such as cancelling all orders.
     */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);

    private final List<MemberEndpoints> members;
    private final StateQueryClient client;
    private final LongSupplier sessionSequence;
    private final Duration timeout;

    /** Null for the operators' page, which reads too often to rebuild the state each time. */
    private final ViewLoader archives;

    /**
     * Creates the source of a command.
     *
     * @param key supplies the operator's key, if there is one.
     * @param sessionSequence supplies the sequence of the caller's last change, which every result must include.
     */
    public StateSource(
            final List<MemberEndpoints> members,
            final String replayHost,
            final Supplier<Optional<Ed25519Key>> key,
            final LongSupplier sessionSequence) {
        this(members, key, sessionSequence, COMMAND_TIMEOUT, new ViewLoader(members, replayHost));
    }

    private StateSource(
            final List<MemberEndpoints> members,
            final Supplier<Optional<Ed25519Key>> key,
            final LongSupplier sessionSequence,
            final Duration timeout,
            final ViewLoader archives) {
        this.members = members;
        this.client = new StateQueryClient(key);
        this.sessionSequence = sessionSequence;
        this.timeout = timeout;
        this.archives = archives;
    }

    /** Creates the source of the operators' page, which gives up sooner and never reads the archives. */
    public static StateSource forPage(
            final List<MemberEndpoints> members, final Ed25519Key key, final LongSupplier sessionSequence) {
        return new StateSource(members, () -> Optional.of(key), sessionSequence, PAGE_TIMEOUT, null);
    }

    /** Returns a view of the reference data: assets, instruments, fees, principals and withdrawal rules. */
    public ExchangeView reference() {
        return read(StateQuery.REFERENCE_DATA).view();
    }

    /** Loads the reference data into a new view of another type, which must ignore all other messages. */
    public <T extends SnapshotMessageHandler> T reference(final Supplier<T> emptyView) {
        final T view = emptyView.get();
        // Reference data needs no key, so no node declines it.
        StatePage.decode(findNodes().query(StateQuery.REFERENCE_DATA).orElseThrow(), view);
        return view;
    }

    /** Returns an account with the given details, or null if it does not exist. */
    public AccountView account(final long account, final Detail... details) {
        return read(StateQuery.account(account, details)).view().account(account);
    }

    /** Returns the open withdrawal with this id, if there is one. */
    public Optional<WithdrawalView> withdrawal(final long withdrawalId) {
        return read(StateQuery.of(Scope.OWNER_OF_WITHDRAWAL, withdrawalId, Detail.WITHDRAWALS))
                .withdrawals()
                .filter(open -> open.withdrawalId() == withdrawalId)
                .findFirst();
    }

    /**
     * Returns the first page of a query.
     *
     * @throws UserError if the state cannot be read.
     */
    public StatePage read(final StateQuery query) {
        return pages(query).iterator().next();
    }

    /** Returns the pages of a query, of which there is at least one. Each is requested only when it is needed. */
    public Iterable<StatePage> pages(final StateQuery query) {
        return () -> new Pages(query);
    }

    private NodeRotation findNodes() {
        final NodeSurvey survey = NodeSurvey.take(members);
        final Set<MemberEndpoints> nodes = new LinkedHashSet<>(survey.nodes());
        nodes.addAll(members);
        final long minSequence = Math.max(survey.lastSequence(), sessionSequence.getAsLong());
        return new NodeRotation(client, nodes, minSequence, timeout);
    }

    private final class Pages implements Iterator<StatePage> {
        private final NodeRotation nodes = findNodes();
        private final StateQuery query;
        private StateQuery.Cursor cursor = StateQuery.Cursor.START;

        Pages(final StateQuery query) {
            this.query = query;
        }

        @Override
        public boolean hasNext() {
            return cursor != null;
        }

        @Override
        public StatePage next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            final boolean isFirst = cursor.equals(StateQuery.Cursor.START);
            final Optional<StateExtract> extract = nodes.query(query.startingAt(cursor));
            cursor = extract.map(StateExtract::next).orElse(null);
            if (extract.isEmpty()) {
                if (archives == null) {
                    throw new UserError("the nodes do not accept the key in OPERATOR_KEY_FILE as an operator's");
                }
                if (!isFirst) {
                    throw new UserError("the list is incomplete: the nodes no longer accept the operator's key");
                }
                return StatePage.of(archives.load(nodes.minSequence()), query);
            }
            final StatePage page = StatePage.of(extract.get());
            if (isFirst) {
                // Read the rest of a long list from a follower, whose pauses do not delay customers' orders.
                nodes.continueElsewhere(page.view().sequence());
            }
            return page;
        }
    }
}
