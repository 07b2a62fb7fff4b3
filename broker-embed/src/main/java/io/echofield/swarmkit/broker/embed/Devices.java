package io.echofield.swarmkit.broker.embed;

import com.google.common.util.concurrent.Uninterruptibles;
import com.hivemq.extension.sdk.api.packets.disconnect.DisconnectReasonCode;
import com.hivemq.extension.sdk.api.services.session.ClientService;
import io.echofield.swarmkit.link.LinkThread;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Disconnects the devices before a stop, while the agent still reads their messages. Thread-safe.
 *
 * <p>A device is a tool that may write, other than the node's own. One that may also read all
 * health topics stays for the node's last message, unless it has sent something to the agent.
 */
final class Devices {
  /** Time without a held message after which a burst has passed. */
  private static final long QUIET_MILLIS = 200;

  /** Time for which a device may finish its burst. */
  private static final long BURST_MILLIS_MAX = 3_000;

  private static final long TOTAL_MILLIS_MAX = 5_000;
  private static final Duration POLL = Duration.ofMillis(10);

  private final AccessPolicy policy;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final Set<String> senders = ConcurrentHashMap.newKeySet();
  private volatile long quietMillis = Long.MIN_VALUE;
  private volatile boolean stopping;

  private record Connection(Account account, String clientId, PublishBackpressure flow) {}

  Devices(AccessPolicy policy) {
    this.policy = policy;
  }

  void onLogin(Account tool, String clientId, Channel channel, PublishBackpressure flow) {
    Connection connection = new Connection(tool, clientId, flow);
    connections.add(connection);
    var _ = channel.closeFuture().addListener(closed -> connections.remove(connection));
  }

  /** Notes that a client's message is on its way to the agent. */
  void onMessage(String clientId, long monoMillis) {
    senders.add(ClientIds.ownerOf(clientId));
    quietMillis = monoMillis + QUIET_MILLIS;
  }

  boolean isStopping() {
    return stopping;
  }

  /** Whether this is a device's account, and the broker is stopping. */
  boolean refuses(Account account) {
    return stopping
        && account.kind() == Account.Kind.TOOL
        && !account.name().startsWith("-")
        && (senders.contains(account.name()) || policy.isDevice(account));
  }

  /** Returns when the devices are gone and their messages are queued, or after a few seconds. */
  void disconnect(ClientService clients) {
    stopping = true;
    long start = LinkThread.monoMillis();
    for (long now = start; now - start < TOTAL_MILLIS_MAX; now = LinkThread.monoMillis()) {
      for (Connection device : Set.copyOf(connections)) {
        if (refuses(device.account())) {
          quietMillis = now + QUIET_MILLIS;
          if (device.flow().isIdleSince(now - QUIET_MILLIS) || now - start >= BURST_MILLIS_MAX) {
            connections.remove(device);
            // A will would tell the checks that the device has failed.
            var _ =
                clients.disconnectClient(
                    device.clientId(), true, DisconnectReasonCode.SERVER_SHUTTING_DOWN, null);
          }
        }
      }
      if (now >= quietMillis) {
        return;
      }
      Uninterruptibles.sleepUninterruptibly(POLL);
    }
  }
}
