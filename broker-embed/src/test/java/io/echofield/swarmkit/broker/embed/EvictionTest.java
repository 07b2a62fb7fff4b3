package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.extension.sdk.api.services.general.IterationCallback;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import com.hivemq.extension.sdk.api.services.session.ClientService;
import com.hivemq.extension.sdk.api.services.session.SessionInformation;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.embed.Account.Kind;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EvictionTest {
  private static final long EXPIRY_SECONDS = 3600;

  private final List<String> calls = new ArrayList<>();
  private final Logins logins = new Logins();
  private long uptimeSeconds;

  @Test
  void clientsOfAKilledBrokerAreNotWaitedForAndMembersKeepTheirSessions() {
    evict(List.of("van-1", "gone"), List.of());
    assertThat(calls).containsExactly("invalidateSession gone", "remove swarm/health/gone");
  }

  @Test
  void aClientOfAKilledBrokerLosesItsSessionIfItDoesNotReturnInTime() {
    uptimeSeconds = EXPIRY_SECONDS + 1;
    evict(List.of("van-1"), List.of());
    assertThat(calls).containsExactly("invalidateSession van-1", "remove swarm/health/gone");
  }

  @Test
  void afterLoginsWereForgottenTheBrokerIsAskedForConnectedClients() {
    for (int i = 0; i <= Logins.IDS_MAX; i++) {
      logins.put("_" + i, Account.ANONYMOUS);
    }
    evict(List.of("van-1"), List.of());
    assertThat(calls)
        .containsExactly(
            "disconnectClient van-1", "invalidateSession van-1", "remove swarm/health/gone");
  }

  @Test
  void aRemovedMemberIsDisconnectedBeforeItsSessionEnds() {
    logins.put("gone", new Account(Kind.NODE, "gone", "its key"));
    evict(List.of("gone"), List.of("gone"));
    assertThat(calls)
        .containsExactly(
            "disconnectClient gone", "invalidateSession gone", "remove swarm/health/gone");
  }

  /**
   * @param marked clients that the broker's files list as connected
   * @param there those of them that really are connected
   */
  private void evict(List<String> marked, List<String> there) {
    AccessTable table = new AccessTable(BrokerClients.members("van-1"), List.of());
    AccessPolicy policy = new AccessPolicy(new NodeTopics("swarm"), Anonymous.HEALTH, table);
    ClientService clients = clients(marked, new ArrayList<>(there));
    new Eviction(policy, logins, clients, retained(), () -> uptimeSeconds)
        .run(() ->
            CompletableFuture.completedFuture(Set.of("swarm/health/van-1", "swarm/health/gone")));
  }

  private ClientService clients(List<String> marked, List<String> there) {
    return fake(
        ClientService.class,
        (method, arguments) ->
            switch (method) {
              case "iterateAllClients" -> {
                for (String client : marked) {
                  iterate(arguments[0], fake(SessionInformation.class, session(client)));
                }
                yield null;
              }
              case "isClientConnected" ->
                  there.contains(arguments[0]) || logins.find("" + arguments[0]).isEmpty();
              default -> {
                calls.add(method + " " + arguments[0]);
                yield there.remove(arguments[0]);
              }
            });
  }

  private RetainedMessageStore retained() {
    return fake(
        RetainedMessageStore.class,
        (method, arguments) -> {
          calls.add(method + " " + arguments[0]);
          return null;
        });
  }

  private static Answer session(String client) {
    return (method, none) ->
        switch (method) {
          case "isConnected" -> true;
          case "getSessionExpiryInterval" -> EXPIRY_SECONDS;
          default -> client;
        };
  }

  private interface Answer {
    Object to(String method, Object[] arguments);
  }

  @SuppressWarnings("unchecked")
  private static <T> void iterate(Object callback, T item) {
    ((IterationCallback<T>) callback).iterate(null, item);
  }

  /** Answers asynchronously, as the real broker does. */
  private static <T> T fake(Class<T> type, Answer answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = answer.to(method.getName(), arguments);
              return method.getReturnType() == CompletableFuture.class
                  ? CompletableFuture.completedFuture(result)
                  : result;
            }));
  }
}
