package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.drills.mishap.Claims.Withdrawal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.IntStream;

/**
 * The node refuses every transaction to certain addresses, although their simulation succeeds, as on a chain with
 * compliance filters. Another node, which has no filter, mines one of them at once and is offered the rest at the end.
 */
final class RefusedRecipient implements Mishap {
    private static final String SEND = "eth_sendRawTransaction";
    private static final String FILTERED = "bad0bad0bad0bad0bad0";
    private static final long SUSPECT = 1_001;
    private static final long HONEST = 1_002;

    /** The one that is mined elsewhere, and one for each wallet. */
    private static final int REFUSED_WITHDRAWALS = 3;

    private static final int HONEST_WITHDRAWALS = 4;

    private final MishapAsset coin;
    private final EvmChain chain;
    private final List<Withdrawal> refused;
    private final Set<String> refusedTransactions = new CopyOnWriteArraySet<>();

    RefusedRecipient(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new EvmChain(stage, node -> this::respond, coin);
        refused = IntStream.range(0, REFUSED_WITHDRAWALS)
                .mapToObj(i -> new Withdrawal(stage.coin(), ONE / 10, "0x%s%020x".formatted(FILTERED, i), true))
                .toList();
    }

    @Override
    public String promise() {
        return "refused withdrawals block no others, and none is both refunded and mined";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(SUSPECT, coin, 10 * ONE);
        customers.deposit(HONEST, coin, 10 * ONE);
        customers.awaitSweep(SUSPECT, coin);
        customers.awaitSweep(HONEST, coin);
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        requestUntilRefused(customers, refused.subList(0, 1));
        offerElsewhere(refused.get(0));
        requestUntilRefused(customers, refused.subList(1, REFUSED_WITHDRAWALS));
        for (int i = 0; i < HONEST_WITHDRAWALS; i++) {
            customers.withdraw(HONEST, coin, ONE);
        }
    }

    @Override
    public List<String> harm(final ChainLedgerTotals books) throws IOException {
        final List<String> harm = new ArrayList<>();
        for (final Withdrawal withdrawal : refused) {
            offerElsewhere(withdrawal);
        }
        chain.node().mine(1);
        for (final Withdrawal withdrawal : refused) {
            final long paid = chain.balance(withdrawal.address(), coin);
            if (paid > (ChainLedgerTotals.REFUNDED.equals(books.status(withdrawal)) ? 0 : withdrawal.amount())) {
                harm.add(withdrawal + " is " + books.status(withdrawal) + ", but another node has paid it " + paid);
            }
        }
        return harm;
    }

    private void requestUntilRefused(final Customers customers, final List<Withdrawal> withdrawals) {
        withdrawals.forEach(withdrawal -> customers.request(SUSPECT, withdrawal));
        customers.await("the node has refused the payments", () -> withdrawals.stream()
                .noneMatch(withdrawal -> transactionsOf(withdrawal).isEmpty()));
    }

    /** The node's error is ignored, since it is right to refuse a transaction whose nonce has been used. */
    private void offerElsewhere(final Withdrawal withdrawal) throws IOException {
        for (final String transaction : transactionsOf(withdrawal)) {
            chain.node().response(SEND, transaction);
        }
    }

    private List<String> transactionsOf(final Withdrawal withdrawal) {
        return refusedTransactions.stream()
                .filter(raw -> raw.contains(withdrawal.address().substring(2)))
                .toList();
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        if (SEND.equals(method) && parameters[0] instanceof String raw && raw.contains(FILTERED)) {
            refusedTransactions.add(raw);
            return Responder.error(Responder.SERVER_ERROR, "the recipient is not allowed on this chain");
        }
        return chain.node().response(method, parameters);
    }
}
