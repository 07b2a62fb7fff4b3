package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.interceptor.connect.ConnectInboundInterceptor;
import com.hivemq.extension.sdk.api.interceptor.connect.parameter.ConnectInboundInput;
import com.hivemq.extension.sdk.api.interceptor.connect.parameter.ConnectInboundOutput;
import com.hivemq.extension.sdk.api.packets.connect.ConnectPacket;

/**
 * Prefixes the IDs of non-node clients, so that they cannot collide with node IDs; see {@link
 * ClientIds}.
 */
final class ClientIdMarker implements ConnectInboundInterceptor {
  private final AccessPolicy policy;
  private final ListenerProbe probe;

  ClientIdMarker(AccessPolicy policy, ListenerProbe probe) {
    this.policy = policy;
    this.probe = probe;
  }

  @Override
  public void onConnect(ConnectInboundInput input, ConnectInboundOutput output) {
    ConnectPacket connect = input.getConnectPacket();
    probe.onConnect(connect.getClientId());
    String marked =
        policy.markedClientId(
            connect.getClientId(),
            connect.getUserName(),
            connect.getPassword().map(AccessAuthenticator::toBytes));
    output.getConnectPacket().setClientId(marked);
  }
}
