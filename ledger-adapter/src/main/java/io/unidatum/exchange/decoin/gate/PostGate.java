package io.unidatum.exchange.decoin.gate;

import io.unidatum.exchange.decoin.CrashPoints;
import io.unidatum.exchange.decoin.CrashPoints.GateStep;
import io.unidatum.exchange.decoin.node.GateCode;
import io.unidatum.exchange.decoin.node.NodeResponses;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.concurrent.EpochClock;

/**
 * Fences and deduplicates posts. Posts run concurrently under a read lock, and a new term takes the write lock, so it
 * begins only after the previous term's posts have finished. Lookups made after a token is accepted therefore see every
 * transfer of earlier terms. Calls block. Thread safe.
 */
final class PostGate {
    private final GateRecords records;
    private final GatedNode node;
    private final long quietMs;
    private final EpochClock clock;
    private final CrashPoints<GateStep> crashPoints;
    private final ReadWriteLock terms = new ReentrantReadWriteLock(true);
    private final Set<String> posting = ConcurrentHashMap.newKeySet();
    private final AtomicLong posts = new AtomicLong();
    private final AtomicLong superseded = new AtomicLong();
    private final AtomicLong repeated = new AtomicLong();
    private volatile String recordProblem = "";

    PostGate(final GateRecords records, final GatedNode node, final GateContext context) {
        this.records = records;
        this.node = node;
        quietMs = context.quietMs;
        clock = context.clock;
        crashPoints = context.crashPoints;
    }

    long posts() {
        return posts.get();
    }

    long superseded() {
        return superseded.get();
    }

    long repeated() {
        return repeated.get();
    }

    /** Returns the error of the last write to the file; empty if it succeeded. */
    String recordProblem() {
        return recordProblem;
    }

    GateResponse announce(final long token) {
        terms.writeLock().lock();
        try {
            if (token < records.token()) {
                return superseded(token);
            }
            if (token > records.token()) {
                records.token(token);
                recordProblem = "";
            }
            return GateResponse.own(GateCode.TOKEN_ACCEPTED, "term " + token + " may post");
        } catch (final IOException ex) {
            return notRecorded(ex);
        } finally {
            terms.writeLock().unlock();
        }
    }

    GateResponse post(final long token, final PostedTransfer transfer) {
        if (token > records.token()) {
            final GateResponse announced = announce(token);
            if (announced.code() != GateCode.TOKEN_ACCEPTED) {
                return announced;
            }
        }
        terms.readLock().lock();
        try {
            return token < records.token() ? superseded(token) : postExclusively(transfer);
        } finally {
            terms.readLock().unlock();
        }
    }

    private GateResponse postExclusively(final PostedTransfer transfer) {
        if (!posting.add(transfer.id())) {
            repeated.incrementAndGet();
            return GateResponse.own(GateCode.OUTCOME_UNKNOWN, "the transfer is being posted right now");
        }
        try {
            final GateRecords.Posted before = records.find(transfer);
            final GateResponse known = before == null ? null : onDuplicate(transfer, before);
            return known == null ? send(transfer) : known;
        } finally {
            posting.remove(transfer.id());
        }
    }

    /** Returns the response for a transfer that may have been posted before; null if it should be sent again. */
    private GateResponse onDuplicate(final PostedTransfer transfer, final GateRecords.Posted before) {
        repeated.incrementAndGet();
        if (before.isRefused()) {
            return GateResponse.refused(before);
        }
        try {
            if (node.knows(transfer.id())) {
                return GateResponse.accepted(transfer.id());
            }
        } catch (final IOException ex) {
            return GateResponse.own(
                    GateCode.OUTCOME_UNKNOWN, "the transfer was posted before and the node does not answer: " + ex);
        }
        return clock.time() - before.atMs() < quietMs
                ? GateResponse.own(GateCode.OUTCOME_UNKNOWN, "the transfer was posted a moment ago: ask again shortly")
                : null;
    }

    private GateResponse send(final PostedTransfer transfer) {
        crashPoints.at(GateStep.BEFORE_RECORD);
        try {
            records.sending(transfer, clock.time());
            recordProblem = "";
        } catch (final IOException ex) {
            return notRecorded(ex);
        }
        crashPoints.at(GateStep.RECORDED);
        try {
            final GateResponse response = node.post(transfer);
            posts.incrementAndGet();
            crashPoints.at(GateStep.ANSWERED);
            if (response.status() == 200 || NodeResponses.isRefusal(response.status())) {
                record(transfer, response);
            }
            crashPoints.at(GateStep.OUTCOME_RECORDED);
            return response;
        } catch (final ConnectException ex) {
            forget(transfer);
            return GateResponse.own(GateCode.NODE_UNREACHABLE, "the node cannot be reached: " + ex.getMessage());
        } catch (final IOException ex) {
            return GateResponse.own(GateCode.NO_ANSWER, "the node has not answered: " + ex);
        }
    }

    private void record(final PostedTransfer transfer, final GateResponse response) {
        try {
            records.recordResponse(
                    transfer,
                    response.status(),
                    response.status() == 200
                            ? ""
                            : new String(response.body(), java.nio.charset.StandardCharsets.UTF_8));
        } catch (final IOException ex) {
            // The outcome can still be recovered from the node.
            recordProblem = String.valueOf(ex.getMessage());
        }
    }

    private void forget(final PostedTransfer transfer) {
        try {
            records.notSent(transfer);
        } catch (final IOException ex) {
            recordProblem = String.valueOf(ex.getMessage());
        }
    }

    private GateResponse superseded(final long token) {
        superseded.incrementAndGet();
        return GateResponse.own(
                GateCode.TOKEN_SUPERSEDED, "term " + token + " has ended: term " + records.token() + " has begun");
    }

    private GateResponse notRecorded(final IOException ex) {
        recordProblem = String.valueOf(ex.getMessage());
        return GateResponse.own(GateCode.NOT_RECORDED, "nothing was posted: " + ex.getMessage());
    }
}
