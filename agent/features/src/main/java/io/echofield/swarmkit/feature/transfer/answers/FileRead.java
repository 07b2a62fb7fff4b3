package io.echofield.swarmkit.feature.transfer.answers;

/**
 * The answer of {@code file.read}: one piece of a fetched file.
 *
 * @param size the size of the whole file
 * @param bytes the piece, in Base64
 */
public record FileRead(long size, String bytes) {}
