package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import java.time.Instant;
import java.util.function.BiFunction;
import quickfix.Message;
import quickfix.field.HeartBtInt;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.SendingTime;

/**
 * A Logon whose credentials and fields are valid.
 *
 * @param receivedMs when it was read, on this gateway's clock.
 * @param prover implements {@link #prove}.
 */
record Logon(
        Message message,
        SessionState.Key key,
        Caller caller,
        long receivedMs,
        BiFunction<String, String, Caller> prover)
        implements FixLogon {
    static final String SUPERSEDED = "a later Logon has reached this session already: if this one was not delayed,"
            + " check the clock that sets its SendingTime (52)";

    @Override
    public Message logon() {
        return message;
    }

    @Override
    public Caller prove(final String apiKey, final String signature) {
        return prover.apply(apiKey, signature);
    }

    int number() {
        return Headers.number(message);
    }

    /** Returns SendingTime, which orders the Logons of a session. */
    Instant sentAt() {
        return Headers.time(message, SendingTime.FIELD);
    }

    boolean isReset() {
        return FixLogonCheck.isReset(message);
    }

    /** Returns NextExpectedMsgSeqNum, or 0 if there is none. */
    int nextExpected() {
        return Integer.parseInt(
                message.getOptionalString(NextExpectedMsgSeqNum.FIELD).orElse("0"));
    }

    int heartbeatS() {
        return Integer.parseInt(message.getOptionalString(HeartBtInt.FIELD).orElseThrow());
    }
}
