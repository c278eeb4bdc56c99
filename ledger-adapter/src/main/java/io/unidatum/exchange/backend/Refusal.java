package io.unidatum.exchange.backend;

import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Ends a request with an error response. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    Refusal(final int status, final String code, final String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static Refusal notYet() {
        return new Refusal(503, "NOT_YET", "the ledger has not caught up yet: send it again");
    }

    /** Explains a reject of the cluster. */
    static Refusal of(final RejectReason reason) {
        final String message =
                switch (reason) {
                    case UNSUPPORTED -> "an operator must first enable encoding version 14";
                    case ACCOUNT_BLOCKED -> "the account is closed";
                    case ACCOUNT_CAPACITY, API_KEY_CAPACITY ->
                        "the exchange has no room for more: see 'exchange manual capacity'";
                    case NOT_AUTHORISED -> "the ledger adapter's key lacks the role adapter";
                    default -> "the exchange refuses this";
                };
        return new Refusal(RejectMemory.isTransient(reason) ? 503 : 422, reason.name(), message);
    }

    JsonResponse response() {
        return JsonResponse.error(status, code, getMessage());
    }
}
