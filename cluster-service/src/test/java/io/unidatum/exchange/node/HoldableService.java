package io.unidatum.exchange.node;

import io.aeron.cluster.service.ClusteredService;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Lets tests pause a node's service thread, which calls this class in every duty cycle. */
final class HoldableService {
    private HoldableService() {}

    static ClusteredService of(final ClusteredService service, final BooleanSupplier isHeld) {
        return of(service, method -> isHeld.getAsBoolean());
    }

    /** Pauses the service before a callback for as long as the predicate accepts the callback's name. */
    static ClusteredService of(final ClusteredService service, final Predicate<String> isHeldIn) {
        return (ClusteredService) Proxy.newProxyInstance(
                ClusteredService.class.getClassLoader(),
                new Class<?>[] {ClusteredService.class},
                (proxy, method, arguments) -> {
                    while (isHeldIn.test(method.getName())
                            && !Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
                    }
                    try {
                        return method.invoke(service, arguments);
                    } catch (final InvocationTargetException ex) {
                        throw ex.getCause();
                    }
                });
    }
}
