/**
 * The first part of the drill {@code chains}: ordinary mishaps that must not stop honest customers. Each has a chain
 * and assets of its own, so that the verdict can name the one that did. Start at {@code Mishap} and {@code MishapRun}.
 */
package io.unidatum.exchange.drills.mishap;
