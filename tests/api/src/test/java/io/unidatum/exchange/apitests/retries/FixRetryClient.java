package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Status;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats FIX messages under the same ids, with PossResend. */
final class FixRetryClient implements RetryClient {
    private static final String BUY = "11=mine|55=DECUSD|54=1|40=2|38=1|44=";
    private static final String STOP_LOSS = "11=stop|55=DECUSD|54=2|40=3|99=40|";

    private final List<String> unread = new ArrayList<>();
    private final RawFixClient client;

    FixRetryClient(final int port, final long account) {
        this(port, "RETRY" + account, account);
    }

    FixRetryClient(final int port, final String name, final long account) {
        client = new RawFixClient(port, name);
        assertThat(client.logOn(account)).contains("|35=A|");
    }

    @Override
    public Supplier<Response> send(final Write write, final Attempt attempt) {
        final String[] message = message(write).split(" ");
        client.send("35=" + message[0] + "|", (attempt == Attempt.RETRY ? "97=Y|" : "") + message[1]);
        return () -> read(candidate -> isReject(candidate) || isResponse(candidate, message[0], attempt));
    }

    /** Waits until the gateway has read all that was sent. */
    void flush() {
        unread.addAll(client.echo().lines().toList());
    }

    private Response read(final Predicate<String> isWanted) {
        while (unread.stream().noneMatch(isWanted)) {
            unread.add(Objects.requireNonNull(client.read(), () -> "closed after " + unread));
        }
        final String message = unread.stream().filter(isWanted).findFirst().orElseThrow();
        unread.remove(message);
        return new Response(isReject(message) ? Status.REFUSED : Status.ACCEPTED, message);
    }

    private static boolean isReject(final String message) {
        return message.contains("|25016=") || message.contains("|35=3|");
    }

    private static boolean isResponse(final String message, final String requestType, final Attempt attempt) {
        final String execType = message.contains("|11=mine|") ? RawFixClient.field(message, 150) : "";
        return switch (requestType) {
            case "D" -> execType.equals(attempt == Attempt.FIRST ? "0" : "I");
            case "E" -> message.contains("|35=N|") && message.contains("|73=");
            case "F" -> execType.matches("[4I]");
            case "G" -> execType.matches("[5I]");
            default -> message.contains("|35=r|");
        };
    }

    private static String message(final Write write) {
        return switch (write) {
            case RESTING_ORDER -> "D " + BUY + "50|";
            case FILLED_ORDER -> "D " + BUY + "100|";
            case OCO -> "E 25014=list|1385=1|73=2|" + BUY + "50|11=stop|55=DECUSD|54=1|40=3|38=1|99=150|";
            case BRACKET -> "E 25014=list|1385=2|73=2|" + BUY + "100|" + STOP_LOSS;
            case OTOCO -> "E 25014=list|1385=2|73=3|" + BUY + "50|11=profit|55=DECUSD|54=2|40=2|44=150|" + STOP_LOSS;
            case AMEND -> "G " + BUY + "50|41=" + TARGET + "|";
            case CANCEL, CANCEL_LIST -> "F 11=mine|55=DECUSD|41=" + TARGET + "|";
            case MASS_CANCEL -> "q 11=mine|530=7|";
            default -> throw new IllegalArgumentException("FIX has no " + write);
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
