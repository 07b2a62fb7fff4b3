package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the last account with which each client ID logged in. The broker reports the IDs of its
 * clients, but not their credentials. Thread-safe.
 */
final class Logins {
  /**
   * Maximum number of client IDs remembered: twice the connection limit. Beyond this, the ID with
   * the oldest login is forgotten; the next change of accounts disconnects such a client, and it
   * connects again.
   */
  static final int IDS_MAX = 2 * BrokerLimits.CONNECTIONS_MAX;

  private final Map<String, Account> accountByClientId = new LinkedHashMap<>();

  @GuardedBy("this")
  private boolean overflowed;

  synchronized void put(String clientId, Account account) {
    accountByClientId.remove(clientId);
    accountByClientId.put(clientId, account);
    if (accountByClientId.size() > IDS_MAX) {
      accountByClientId.remove(accountByClientId.keySet().iterator().next());
      overflowed = true;
    }
  }

  /** Whether IDs have been evicted, so that a connected client may be missing from this table. */
  synchronized boolean hasOverflowed() {
    return overflowed;
  }

  synchronized Optional<Account> find(String clientId) {
    return Optional.ofNullable(accountByClientId.get(clientId));
  }

  /** Removes an ID unless another account uses it by now. */
  synchronized void forget(String clientId, Optional<Account> account) {
    account.ifPresent(gone -> accountByClientId.remove(clientId, gone));
  }
}
