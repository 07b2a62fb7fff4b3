package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.ClientConnectionContext;
import com.hivemq.bootstrap.ClientState;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Closes connections that do not log in, if there are many. The broker's own timeouts allow for
 * slow links, so stalled clients could otherwise use up {@link BrokerLimits#CONNECTIONS_MAX}.
 *
 * <p>Addresses with the most stalled connections are disconnected first, so that one broken client
 * cannot lock out a machine on a slow link. Not thread-safe.
 */
final class StalledLogins {
  private static final long CHECK_INTERVAL_MILLIS = 1_000;

  private final Collection<Channel> connections;
  private final Map<Channel, Long> firstSeenMillis = new HashMap<>();

  private StalledLogins(Collection<Channel> connections) {
    this.connections = connections;
  }

  /** Watches a live view of all connections of a broker, until the returned timer is shut down. */
  static ScheduledExecutorService watch(Collection<Channel> connections) {
    StalledLogins logins = new StalledLogins(connections);
    ScheduledExecutorService timer = Daemons.timer("stalled-logins");
    var _ =
        timer.scheduleWithFixedDelay(
            () -> logins.closeExcess(LinkThread.monoMillis()),
            CHECK_INTERVAL_MILLIS,
            CHECK_INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
    return timer;
  }

  private void closeExcess(long monoMillis) {
    if (connections.size() <= BrokerLimits.SLOW_LOGINS_MAX) {
      firstSeenMillis.clear();
      return;
    }
    Map<Channel, String> hosts = new HashMap<>();
    for (Channel connection : connections) {
      if (isLoggingIn(connection)
          && connection.remoteAddress() instanceof InetSocketAddress caller) {
        hosts.put(connection, caller.getHostString());
        firstSeenMillis.putIfAbsent(connection, monoMillis);
      }
    }
    firstSeenMillis.keySet().retainAll(hosts.keySet());
    Map<String, Long> countByHost =
        hosts.values().stream().collect(Collectors.groupingBy(host -> host, Collectors.counting()));
    int excess =
        Math.max(
            hosts.size() - BrokerLimits.SLOW_LOGINS_MAX,
            connections.size() - BrokerLimits.CONNECTIONS_MAX + 1);
    hosts.keySet().stream()
        .sorted(
            Comparator.comparingLong(
                    (Channel connection) -> -countByHost.get(hosts.get(connection)))
                .thenComparing(firstSeenMillis::get))
        .limit(Math.max(0, excess))
        .filter(connection ->
            monoMillis - firstSeenMillis.get(connection)
                >= BrokerLimits.OVERLOAD_LOGIN_TIMEOUT_MILLIS)
        .forEach(connection -> {
          var _ = connection.close();
        });
  }

  private static boolean isLoggingIn(Channel connection) {
    return ClientConnectionContext.of(connection).getClientState() == ClientState.CONNECTING;
  }
}
