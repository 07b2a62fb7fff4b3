package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * The answer of {@code roster.read}. Both fields are empty after the last page.
 *
 * @param last the argument {@code after} for the next page
 */
public record RosterPage(Optional<String> page, Optional<Long> last) {}
