package io.echofield.swarmkit.feature.transfer.answers;

import java.util.Optional;

/**
 * The answer of {@code file.upload}.
 *
 * @param file the file's hash, once its last piece has arrived
 * @param takesRaw always true; without it, the command of 0.4.0 sends all pieces in Base64
 * @param sendsInput always true; without it, that command refuses {@code run --stdin}
 */
public record FileUpload(Optional<String> file, boolean takesRaw, boolean sendsInput) {}
