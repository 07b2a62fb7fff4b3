package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;

/** Authenticates this node to a hub. Thread-safe. */
public interface HubCredentials {
  /**
   * The caller's response to a hub's challenge.
   *
   * @param mac 32 bytes, computed with a secret that the hub knows too
   * @param signature 64 bytes, made with the key that the caller presents as its own
   * @param membership the roster entry for this key, in case the hub does not have it yet; may be
   *     empty
   */
  record Proof(Bytes mac, Bytes signature, Bytes membership) {}

  /** Returns the caller's own key, 32 bytes. */
  Bytes publicKey();

  /**
   * Creates a proof for one connection with the current keys.
   *
   * @param statement starts with a challenge that the hub issues only once
   */
  Proof prove(Bytes statement);
}
