/**
 * Settings that operators share with all machines.
 *
 * <p>{@code ShareCalls} writes a text into the ledger, cut by {@code TextParts}. On each machine
 * {@code SharedVersions} finds the texts there, and {@code SharedSettingsService} applies them,
 * keeps them in {@code SharedFile} and writes a {@code MemberAnswer}. {@code SharedReport} lists
 * the answers. {@code ScriptWait} keeps orders from overtaking their scripts.
 */
package io.echofield.swarmkit.feature.shared;
