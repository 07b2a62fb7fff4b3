package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import java.util.Optional;

/** Decides which callers a hub serves. Thread-safe; never blocks for long. */
public interface HubAuthenticator {
  /** A caller's level of access. */
  enum Rank {
    MEMBER,
    /** An invited node, which may only request membership and receive the response. */
    GUEST
  }

  /** Authenticates a caller and returns its access level; empty if the caller is unknown. */
  Optional<Rank> admit(Bytes publicKey, Bytes statement, Proof proof);

  /** Whether a connected caller is still allowed; called every second. */
  boolean mayStay(Bytes publicKey, Rank rank);
}
