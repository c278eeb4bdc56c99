package io.unidatum.exchange.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects the {@link SharedExchange} into a class. These classes run last, because the shared exchange never stops and
 * would take CPU time from a class that starts its own.
 */
@RunsAlone
@Order(Integer.MAX_VALUE)
@ExtendWith(SharedExchange.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface UsesSharedExchange {}
