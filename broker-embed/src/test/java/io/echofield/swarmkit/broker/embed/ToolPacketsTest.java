package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.FixedLengthFrameDecoder;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolPacketsTest {
  /** The topic "t", packet ID 7, and one property. */
  private static final byte[] FIELDS = {0, 1, 't', 0, 7, 2, 1, 1};

  private static final int HEADER_BYTES = 2 + FIELDS.length;
  private static final int TICKET_BYTES = 36;

  private final HeldPayloads payloads = new HeldPayloads();
  private final EmbeddedChannel channel = new EmbeddedChannel();

  @BeforeEach
  void addDecoder() {
    channel
        .pipeline()
        .addLast(
            ChannelHandlerNames.MQTT_MESSAGE_DECODER,
            new FixedLengthFrameDecoder(HEADER_BYTES + TICKET_BYTES));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 11, 40})
  void aPacketThatBeganBeforeTheLoginEndedKeepsItsPayload(int earlyBytes) {
    byte[] payload = new byte[70_000];
    new Random(1).nextBytes(payload);
    ByteBuf packet = Unpooled.wrappedBuffer(BareClient.packet(0x32, FIELDS, payload));
    channel.writeInbound(packet.readBytes(earlyBytes));
    new ToolPackets(payloads, true).install(channel.pipeline());
    channel.writeInbound(packet.readBytes(1), packet);

    assertThat(payloads.redeem(nextTicket()).orElseThrow().content())
        .contains(ByteBuffer.wrap(payload));
  }

  @Test
  void repeatsAtQos2LeaveNoPayloadHeld() {
    new ToolPackets(payloads, true).install(channel.pipeline());
    byte[] repeat = BareClient.packet(0x3c, FIELDS, new byte[3]);
    channel.writeInbound(Unpooled.wrappedBuffer(repeat, repeat));
    channel.writeOutbound(Unpooled.wrappedBuffer(BareClient.packet(0x50, new byte[] {0, 7})));

    assertThat(payloads.redeem(nextTicket())).isEmpty();
    assertThat(channel.inboundMessages()).isEmpty();
  }

  private ByteBuffer nextTicket() {
    return channel.<ByteBuf>readInbound().skipBytes(HEADER_BYTES).nioBuffer();
  }
}
