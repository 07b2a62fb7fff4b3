package io.echofield.swarmkit.feature.encryption;

import java.util.List;
import java.util.Optional;

/**
 * The fields that encryption adds to {@code status} and {@code link.show}.
 *
 * @param visible what the owner of a link's transport can read
 */
public record EncryptionFields(boolean encrypted, Optional<List<String>> visible) {}
