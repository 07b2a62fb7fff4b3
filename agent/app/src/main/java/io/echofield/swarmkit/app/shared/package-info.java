/**
 * Settings that operators share with all machines.
 *
 * <p>{@code ShareCalls} writes a text into the ledger, cut by {@code TextParts}. On each machine
 * {@code SharedBook} finds the texts there, and {@code SharedDuty} applies them, keeps them in
 * {@code SharedFile} and writes an {@code Answer}. {@code SharedReport} lists the answers.
 */
package io.echofield.swarmkit.app.shared;
