package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import java.util.ArrayList;
import java.util.List;

/** Signs in the way of one kind of network. What it returns is not remembered yet. Not thread safe. */
interface Signer {
    /** Pays withdrawals that were checked. */
    Payment pay(List<Output> outputs, PaymentRequest request) throws Refusal;

    /** Sends something to another of the exchange's own addresses. */
    Payment move(PaymentRequest request) throws Refusal;

    /** Signs a version that can only take the place of those before. */
    Payment raise(Payment before, List<Output> outputs, PaymentRequest request) throws Refusal;

    /** The ids of a payment's versions with a new one; {@code before} is null for the first. */
    static List<String> ids(final Payment before, final String id) {
        final List<String> ids = new ArrayList<>(before == null ? List.of() : before.ids());
        ids.remove(id);
        ids.add(id);
        return ids;
    }
}
