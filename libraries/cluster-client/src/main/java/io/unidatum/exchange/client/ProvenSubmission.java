package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Submits commands that may need a proof. A cluster on an older encoding version does not accept proofs, so commands
 * are unsigned until the first NOT_PROVEN reject or {@link #requireProofs}, and signed from then on. Thread safe;
 * signing runs on the submitting thread.
 */
final class ProvenSubmission {
    /**
     * The maximum number of submissions of one command. It allows for rejects of unsigned copies that arrive after the
     * signed command was sent.
     */
    private static final int MAX_ATTEMPTS = 3;

    private final SubmissionQueue submissions;
    private final Ed25519Key key;
    private volatile boolean isProofRequired;

    ProvenSubmission(final SubmissionQueue submissions, final Ed25519Key key) {
        this.submissions = submissions;
        this.key = key;
    }

    /** Signs all further commands. This spares them a second submission, which later commands could overtake. */
    void requireProofs() {
        isProofRequired = true;
    }

    /** Submits a command; returns false if no slot is free. */
    boolean submit(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long deadlineNs,
            final CommandListener listener) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length + CommandProof.LENGTH]);
        copy.putBytes(0, command, offset, length);
        return isProofRequired
                ? submitProven(copy, deadlineNs, listener, 1)
                : submissions.submit(copy, 0, length, deadlineNs, new Attempt(copy, deadlineNs, listener, 0));
    }

    private boolean submitProven(
            final UnsafeBuffer copy, final long deadlineNs, final CommandListener listener, final int attempts) {
        final UnsafeBuffer proven = new UnsafeBuffer(copy.byteArray().clone());
        final int length = CommandProof.append(proven, 0, copy.capacity() - CommandProof.LENGTH, key::sign);
        return submissions.submit(proven, 0, length, deadlineNs, new Attempt(copy, deadlineNs, listener, attempts));
    }

    private final class Attempt implements CommandListener {
        private final UnsafeBuffer copy;
        private final long deadlineNs;
        private final CommandListener listener;
        private final int attempts;

        private Attempt(
                final UnsafeBuffer copy, final long deadlineNs, final CommandListener listener, final int attempts) {
            this.copy = copy;
            this.deadlineNs = deadlineNs;
            this.listener = listener;
            this.attempts = attempts;
        }

        @Override
        public CommandIdentity identity() {
            // The signature covers the request id, so the gateway's number cannot replace it.
            final CommandIdentity identity = listener.identity();
            return identity == CommandIdentity.GATEWAY_NUMBER ? CommandIdentity.REQUEST_ID : identity;
        }

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            if (outcome.rejectReason() != RejectReason.NOT_PROVEN || attempts == MAX_ATTEMPTS) {
                listener.onOutcome(outcome);
                return;
            }
            isProofRequired = true;
            if (!submitProven(copy, deadlineNs, listener, attempts + 1)) {
                listener.onFailure(CommandFailure.BACK_PRESSURED);
            }
        }

        @Override
        public void onFailure(final CommandFailure failure) {
            listener.onFailure(failure);
        }
    }
}
