package io.unidatum.exchange.runtime.http;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;

/** Forwards a response body, and aborts it if it exceeds a size limit. The HTTP client serializes the calls. */
final class LimitedBody<T> implements BodySubscriber<T> {
    private final BodySubscriber<T> delegate;
    private final long maxBytes;
    private Subscription subscription;
    private long received;

    LimitedBody(final BodySubscriber<T> delegate, final long maxBytes) {
        this.delegate = delegate;
        this.maxBytes = maxBytes;
    }

    @Override
    public CompletionStage<T> getBody() {
        return delegate.getBody();
    }

    @Override
    public void onSubscribe(final Subscription newSubscription) {
        subscription = newSubscription;
        delegate.onSubscribe(newSubscription);
    }

    @Override
    public void onNext(final List<ByteBuffer> buffers) {
        if (isAborted()) {
            return;
        }
        for (final ByteBuffer buffer : buffers) {
            received += buffer.remaining();
        }
        if (isAborted()) {
            delegate.onError(new ResponseTooLargeException(maxBytes));
            subscription.cancel();
        } else {
            delegate.onNext(buffers);
        }
    }

    @Override
    public void onError(final Throwable failure) {
        if (!isAborted()) {
            delegate.onError(failure);
        }
    }

    @Override
    public void onComplete() {
        if (!isAborted()) {
            delegate.onComplete();
        }
    }

    private boolean isAborted() {
        return received > maxBytes;
    }
}
