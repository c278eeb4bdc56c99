package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SessionSignature;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.session.LogonDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.security.MessageDigest;
import org.agrona.DirectBuffer;

/**
 * Authenticates Logon messages. The signature covers the connection's nonce, so a captured Logon cannot be replayed on
 * another connection. Thread safe.
 */
record BinaryLogonCheck(KeyCheck keys, TestAccounts testAccounts) {
    private static final int MIN_HEARTBEAT_MS = 100;
    private static final int MAX_HEARTBEAT_MS = 60_000;

    /**
     * The result of a logon check.
     *
     * @param code NULL_VAL if it is accepted.
     * @param caller the authenticated caller; null if rejected.
     * @param proof the proof that the gateway knows the key's secret; all zeros for a logon without a key.
     */
    record Result(RejectCode code, Caller caller, byte[] proof) {
        private static Result refused(final RejectCode code) {
            return new Result(code, null, null);
        }
    }

    /** Authenticates and validates a Logon. Its block must reach at least to the end of the signature. */
    Result check(final LogonDecoder logon, final byte[] serverNonce, final String address) {
        final Result result =
                logon.apiKeyId() == 0 ? ofTestAccount(logon.account()) : ofKey(logon, serverNonce, address);
        if (result.code() != RejectCode.NULL_VAL) {
            return result;
        }
        if (!isInRange(logon)) {
            return Result.refused(RejectCode.INVALID_LOGON);
        }
        final Caller caller = result.caller();
        final boolean isPermitted = (caller.mayRead() || caller.mayTrade())
                && (caller.mayRead() || logon.eventsAfter() < 0)
                && (caller.mayTrade() || logon.cancelOnDisconnect() == BooleanType.FALSE);
        return isPermitted ? result : Result.refused(RejectCode.NOT_PERMITTED);
    }

    private Result ofTestAccount(final long account) {
        if (!testAccounts.enabled()) {
            return Result.refused(RejectCode.INVALID_CREDENTIALS);
        }
        final long named = account == 0 ? testAccounts.first() : account;
        if (named < testAccounts.first() || named >= testAccounts.first() + testAccounts.count()) {
            return Result.refused(RejectCode.INVALID_CREDENTIALS);
        }
        return new Result(RejectCode.NULL_VAL, Caller.ofTestAccount(named), new byte[SessionSignature.LENGTH]);
    }

    private Result ofKey(final LogonDecoder logon, final byte[] serverNonce, final String address) {
        if (logon.account() != 0) {
            return Result.refused(RejectCode.INVALID_CREDENTIALS);
        }
        final DirectBuffer buffer = logon.buffer();
        final byte[] given = bytes(buffer, logon.offset() + LogonDecoder.signatureEncodingOffset());
        final KeyCheck.Signer signer = keys.signer(
                Long.toUnsignedString(logon.apiKeyId()),
                address,
                given,
                candidate -> MessageDigest.isEqual(
                        SessionSignature.ofLogon(candidate, serverNonce, buffer, logon.offset()), given));
        if (signer == null) {
            return Result.refused(RejectCode.INVALID_CREDENTIALS);
        }
        final byte[] clientNonce = bytes(buffer, logon.offset() + LogonDecoder.clientNonceEncodingOffset());
        return new Result(
                RejectCode.NULL_VAL,
                signer.caller(),
                SessionSignature.ofAcceptance(signer.secret(), clientNonce, serverNonce));
    }

    private static boolean isInRange(final LogonDecoder logon) {
        final BooleanType cancels = logon.cancelOnDisconnect();
        final boolean isWatched = cancels == BooleanType.TRUE;
        return (isWatched || cancels == BooleanType.FALSE)
                && logon.eventsAfter() >= -1
                && logon.heartbeatIntervalMs() >= MIN_HEARTBEAT_MS
                && logon.heartbeatIntervalMs() <= MAX_HEARTBEAT_MS
                && logon.connectionId() >= 0
                && logon.connectionId() <= (isWatched ? ProtocolLimits.MAX_CONNECTION_ID : 0)
                && logon.gracePeriodNs() >= 0
                && logon.gracePeriodNs() <= (isWatched ? ProtocolLimits.MAX_GRACE_PERIOD_NS : 0);
    }

    private static byte[] bytes(final DirectBuffer buffer, final int offset) {
        final byte[] bytes = new byte[SessionSignature.LENGTH];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
