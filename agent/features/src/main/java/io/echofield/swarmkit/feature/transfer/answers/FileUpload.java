package io.echofield.swarmkit.feature.transfer.answers;

import java.util.Optional;

/**
 * The answer of {@code file.upload}.
 *
 * @param file the file's hash, once its last piece has arrived
 * @param takesRaw whether the agent accepts pieces without Base64
 * @param sendsInput whether the agent supports {@code run --stdin}
 */
public record FileUpload(Optional<String> file, boolean takesRaw, boolean sendsInput) {}
