package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.packets.disconnect.DisconnectReasonCode;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import com.hivemq.extension.sdk.api.services.session.ClientService;
import com.hivemq.extension.sdk.api.services.session.SessionInformation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the connections, sessions and retained messages of removed accounts from the running
 * broker.
 *
 * <p>Must run after the policy has changed, or a client could connect again in between. The order
 * matters: a client's will, which may be retained, is published unless its connection is closed
 * first with the option to suppress it.
 */
final class Eviction {
  /** Time limit for one call to the broker; measured: 2 to 17 ms. */
  private static final long CALL_TIMEOUT_SECONDS = 10;

  private static final long POLL_MILLIS = 10;

  private static final Logger LOG = LoggerFactory.getLogger(Eviction.class);

  private final AccessPolicy policy;
  private final Logins logins;
  private final ClientService clients;
  private final RetainedMessageStore retainedMessages;
  private final LongSupplier uptimeSeconds;

  Eviction(
      AccessPolicy policy,
      Logins logins,
      ClientService clients,
      RetainedMessageStore retainedMessages,
      LongSupplier uptimeSeconds) {
    this.policy = policy;
    this.logins = logins;
    this.clients = clients;
    this.retainedMessages = retainedMessages;
    this.uptimeSeconds = uptimeSeconds;
  }

  /**
   * Blocks until everything is removed. Never throws: logs failures, and the next call tries again.
   *
   * @param topics supplies the topics of all retained messages; the store's own iteration holds 20
   *     MB of payloads
   */
  synchronized void run(Supplier<Future<Set<String>>> topics) {
    try {
      Set<String> guests = new HashSet<>();
      Queue<SessionInformation> sessions = new ConcurrentLinkedQueue<>();
      await(clients.iterateAllClients((context, session) -> sessions.add(session)));
      int removedSessions = 0;
      for (SessionInformation session : sessions) {
        Optional<Account> account = logins.find(session.getClientIdentifier());
        boolean connected = isConnected(session, account);
        if (!shouldKeep(session, connected, account)) {
          remove(session.getClientIdentifier(), connected, account);
          removedSessions++;
        } else if (connected) {
          account.filter(Account::isNode).ifPresent(guest -> guests.add(guest.name()));
        }
      }
      List<String> orphans =
          topics.get().get(CALL_TIMEOUT_SECONDS, TimeUnit.SECONDS).stream()
              .filter(topic -> !policy.shouldKeepRetained(topic, guests))
              .toList();
      for (String topic : orphans) {
        await(retainedMessages.remove(topic));
      }
      if (removedSessions > 0 || !orphans.isEmpty()) {
        LOG.info("broker removed_sessions={} removed_retained={}", removedSessions, orphans.size());
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("broker eviction=incomplete reason=\"{}\"", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Whether a client is really connected. After a broker was killed, its clients stay marked as
   * connected in its files until they log in again, which may never happen.
   */
  private boolean isConnected(SessionInformation session, Optional<Account> account) {
    return session.isConnected() && (account.isPresent() || logins.hasOverflowed());
  }

  private boolean shouldKeep(
      SessionInformation session, boolean connected, Optional<Account> account) {
    // A session without a known login predates the broker's start, or its login was forgotten. The
    // next login will identify it.
    return account.isPresent()
        ? policy.isValid(account.get())
        : !connected
            && !isOverdue(session)
            && policy.shouldKeepSession(session.getClientIdentifier());
  }

  /**
   * Whether a client has failed to reconnect in time after the broker was killed. The broker never
   * expires a session that is marked as connected, and keeps queueing its messages. A session
   * without an expiry has already lost its subscriptions.
   */
  private boolean isOverdue(SessionInformation session) {
    long seconds = session.getSessionExpiryInterval();
    return session.isConnected() && seconds > 0 && uptimeSeconds.getAsLong() > seconds;
  }

  private void remove(String clientId, boolean connected, Optional<Account> account)
      throws ExecutionException, TimeoutException, InterruptedException {
    if (connected && !disconnect(clientId, account)) {
      return;
    }
    try {
      await(clients.invalidateSession(clientId));
    } catch (ExecutionException e) {
      // The client had no persistent session.
      LOG.debug("broker client={} session=gone", clientId, e);
    }
    logins.forget(clientId, account);
  }

  /** Returns whether the client is gone and its session still belongs to this account. */
  private boolean disconnect(String clientId, Optional<Account> account)
      throws ExecutionException, TimeoutException, InterruptedException {
    boolean preventWill = true;
    boolean closed =
        await(
            clients.disconnectClient(
                clientId, preventWill, DisconnectReasonCode.NOT_AUTHORIZED, "account removed"));
    if (!closed && account.isEmpty()) {
      // The client was only marked as connected; see isConnected.
      return true;
    }
    // The call returns when the connection is closed, but the broker decides about the will a
    // moment
    // later. Invalidating the session before that would reverse the decision.
    long startNanos = System.nanoTime();
    while (await(clients.isClientConnected(clientId))) {
      if (!logins.find(clientId).equals(account)) {
        // Another account has connected with this ID and owns the session now.
        return false;
      }
      if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(CALL_TIMEOUT_SECONDS)) {
        // Continue with the other clients.
        LOG.warn("broker client={} eviction=failed reason=\"it is still connected\"", clientId);
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }

  private static <T> T await(CompletableFuture<T> call)
      throws ExecutionException, TimeoutException, InterruptedException {
    return call.get(CALL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
