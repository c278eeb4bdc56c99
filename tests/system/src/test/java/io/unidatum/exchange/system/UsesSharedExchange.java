package io.unidatum.exchange.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects the {@link SharedExchange} into a class, which a tier then runs while no other tests are running.
 *
 * <p>Each of the exchange's dozen processes has a session of its own, and Linux divides CPU time between sessions
 * first. While they start, a test JVM beside them would get a twentieth of a core, and one garbage collection would
 * last longer than its cluster's timeouts.
 */
@Tag("alone")
@ExtendWith(SharedExchange.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface UsesSharedExchange {}
