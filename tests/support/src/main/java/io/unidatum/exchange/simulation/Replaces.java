package io.unidatum.exchange.simulation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Simulated code calls this static method instead of the given class's method of the same name and signature. For an
 * instance method, the receiver is the first parameter.
 */
@Target(ElementType.METHOD)
@interface Replaces {
    Class<?> value() default void.class;

    /** Instead of the value, for a class that is not public. */
    String hidden() default "";
}
