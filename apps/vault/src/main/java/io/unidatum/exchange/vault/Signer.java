package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import java.util.ArrayList;
import java.util.List;

/** Signs payments for one type of network. The caller must persist the result. Not thread safe. */
interface Signer {
    /** Signs a payment of withdrawals that have already been validated. */
    Payment pay(List<Output> outputs, PaymentRequest request) throws SigningRefusal;

    /** Signs a transfer between the exchange's own addresses. */
    Payment move(PaymentRequest request) throws SigningRefusal;

    /** Signs a replacement that conflicts with all previous versions, so that at most one can be mined. */
    Payment raise(Payment before, List<Output> outputs, PaymentRequest request) throws SigningRefusal;

    /** Appends an id to those of a payment's previous versions; {@code before} is null for the first version. */
    static List<String> ids(final Payment before, final String id) {
        final List<String> ids = new ArrayList<>(before == null ? List.of() : before.ids());
        ids.remove(id);
        ids.add(id);
        return ids;
    }
}
