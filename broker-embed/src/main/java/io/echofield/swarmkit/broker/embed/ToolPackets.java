package io.echofield.swarmkit.broker.embed;

import com.hivemq.bootstrap.netty.ChannelHandlerNames;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Edits the MQTT bytes between a tool that has logged in and HiveMQ. Runs on the connection's
 * thread.
 *
 * <p>HiveMQ has one packet limit for all clients, and keeps a message at QoS 2 in RAM until its
 * PUBREL. So large payloads and those at QoS 2 go through {@link HeldPayloads}. One beyond the
 * tools' limit is skipped as it arrives: a disconnected client would send it again for ever.
 */
final class ToolPackets extends ByteToMessageDecoder {
  // First bytes of packets, and the flag of a repeated PUBLISH (MQTT 5 section 2.1).
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int PUBREC = 0x50;
  private static final int PUBREL = 0x62;
  private static final int DUP = 0x08;

  private static final int MAXIMUM_PACKET_SIZE_PROPERTY = 0x27;
  private static final int LENGTH_BYTES_MAX = 4;
  private static final int INCOMPLETE = -1;

  private final HeldPayloads payloads;
  private final boolean isMqtt5;

  /** The messages at QoS 2 that await their PUBREC. */
  private final Map<Integer, ByteBuffer> ticketById = new HashMap<>();

  private int bytesToSkip;
  private Optional<Header> skipped = Optional.empty();

  /** What precedes the payload of a PUBLISH. {@code fields} are its topic, ID and properties. */
  private record Header(int type, int packetId, ByteBuf fields, int payloadBytes) {}

  ToolPackets(HeldPayloads payloads, boolean isMqtt5) {
    this.payloads = payloads;
    this.isMqtt5 = isMqtt5;
  }

  /** Goes in front of a connection's decoder. Call it before the CONNACK is sent. */
  void install(ChannelPipeline pipeline) {
    ChannelHandlerContext decoder = pipeline.context(ChannelHandlerNames.MQTT_MESSAGE_DECODER);
    Answers answers = new Answers();
    pipeline.addBefore(decoder.name(), null, answers).addBefore(decoder.name(), null, this);
    try {
      // A client need not wait for the CONNACK. This makes a Netty decoder hand over a partial
      // packet.
      decoder.handler().handlerRemoved(pipeline.context(answers));
    } catch (Exception e) {
      pipeline.fireExceptionCaught(e);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (bytesToSkip > 0) {
      skip(in, out);
      return;
    }
    ByteBuf packet = in.slice();
    int type = packet.readUnsignedByte();
    int length = readLength(packet);
    int size = packet.readerIndex() + length;
    boolean isPublish = (type & 0xf0) == PUBLISH;
    boolean large = size > BrokerLimits.PACKET_BYTES_MAX;
    boolean tooLarge = isPublish ? size > BrokerLimits.TOOL_PACKET_BYTES_MAX : large;
    int needed = tooLarge ? BrokerLimits.PACKET_BYTES_MAX : size;
    if (length == INCOMPLETE || !in.isReadable(needed)) {
      return;
    }
    Optional<Header> header =
        isPublish && (large || qos(type) == 2)
            ? readHeader(type, length, packet.writerIndex(needed))
            : Optional.empty();
    if (header.isEmpty()) {
      // HiveMQ closes the connection if this is malformed or too large.
      out.add(in.readRetainedSlice(needed));
    } else if (tooLarge) {
      skipped = header;
      bytesToSkip = size;
      skip(in, out);
    } else {
      pass(header.get(), Optional.of(ByteBuffer.wrap(ByteBufUtil.getBytes(packet))), out);
      in.skipBytes(size);
    }
  }

  private void skip(ByteBuf in, List<Object> out) {
    int count = Math.min(bytesToSkip, in.readableBytes());
    in.skipBytes(count);
    bytesToSkip -= count;
    if (bytesToSkip == 0) {
      pass(skipped.orElseThrow(), Optional.empty(), out);
      skipped = Optional.empty();
    }
  }

  /** Reads up to the payload; empty if the packet ends before that. */
  private Optional<Header> readHeader(int type, int length, ByteBuf packet) {
    int start = packet.readerIndex();
    int idBytes = qos(type) == 0 ? 0 : Short.BYTES;
    if (!packet.isReadable(Short.BYTES)
        || !packet.isReadable(Short.BYTES + packet.getUnsignedShort(start) + idBytes)) {
      return Optional.empty();
    }
    packet.skipBytes(packet.readUnsignedShort());
    int packetId = idBytes == 0 ? 0 : packet.readUnsignedShort();
    int propertyBytes = isMqtt5 ? readLength(packet) : 0;
    if (propertyBytes == INCOMPLETE || !packet.isReadable(propertyBytes)) {
      return Optional.empty();
    }
    int fieldBytes = packet.skipBytes(propertyBytes).readerIndex() - start;
    ByteBuf fields = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(packet, start, fieldBytes));
    return Optional.of(new Header(type, packetId, fields, length - fieldBytes));
  }

  /** Passes a PUBLISH on, with a ticket as its payload. */
  private void pass(Header header, Optional<ByteBuffer> content, List<Object> out) {
    boolean exactlyOnce = qos(header.type()) == 2;
    if (exactlyOnce && ticketById.containsKey(header.packetId())) {
      return; // The PUBREC of the original answers this repeat too.
    }
    ByteBuffer ticket = payloads.hold(new HeldPayloads.Held(header.payloadBytes(), content));
    if (exactlyOnce) {
      ticketById.put(header.packetId(), ticket);
    }
    // HiveMQ may ignore a repeat at QoS 1 without an answer, which would leave its payload held.
    ByteBuf packet = Unpooled.buffer().writeByte(header.type() & ~DUP);
    int length = header.fields().readableBytes() + ticket.remaining();
    for (; length >= 0x80; length >>= 7) {
      packet.writeByte(length | 0x80);
    }
    out.add(packet.writeByte(length).writeBytes(header.fields()).writeBytes(ticket.duplicate()));
  }

  private static int qos(int type) {
    return (type >> 1) & 3;
  }

  /** Reads a Variable Byte Integer (MQTT 5 section 1.5.5). */
  private static int readLength(ByteBuf packet) {
    int length = 0;
    for (int i = 0; i < LENGTH_BYTES_MAX; i++) {
      if (!packet.isReadable()) {
        return INCOMPLETE;
      }
      int digit = packet.readUnsignedByte();
      length |= (digit & 0x7f) << (7 * i);
      if (digit < 0x80) {
        return length;
      }
    }
    throw new CorruptedFrameException("a length has more than four bytes");
  }

  /** Sees HiveMQ's packets, each in a buffer of its own. */
  private final class Answers extends ChannelOutboundHandlerAdapter {
    private boolean releasing;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
        throws Exception {
      if (releasing) {
        ReferenceCountUtil.release(message); // The answer to a PUBREL that the tool has not sent.
        promise.trySuccess();
        return;
      }
      if (message instanceof ByteBuf bytes && bytes.isReadable()) {
        ByteBuf packet = bytes.slice();
        int type = packet.readUnsignedByte();
        if (type == CONNACK) {
          announceLimit(packet);
        } else if (type == PUBREC) {
          onPubrec(context.pipeline(), packet.readSlice(readLength(packet)));
        }
      }
      super.write(context, message, promise);
    }

    private void announceLimit(ByteBuf connack) {
      ByteBuf property =
          Unpooled.buffer()
              .writeByte(MAXIMUM_PACKET_SIZE_PROPERTY)
              .writeInt(BrokerLimits.PACKET_BYTES_MAX);
      int index = ByteBufUtil.indexOf(property, connack.readerIndex(0));
      if (index >= 0) {
        connack.setInt(index + 1, BrokerLimits.TOOL_PACKET_BYTES_MAX);
      }
    }

    private void onPubrec(ChannelPipeline pipeline, ByteBuf body) {
      int packetId = body.readUnsignedShort();
      // The repeat of a message from an earlier connection reaches no interceptor.
      Optional.ofNullable(ticketById.remove(packetId)).ifPresent(payloads::redeem);
      if (body.isReadable() && body.readUnsignedByte() >= 0x80) {
        // No PUBREL follows a refusal (MQTT 5 section 4.3.3), so HiveMQ would discard the next
        // message with this packet ID as a duplicate.
        releasing = true;
        pipeline
            .context(ToolPackets.this)
            .fireChannelRead(
                Unpooled.buffer().writeByte(PUBREL).writeByte(Short.BYTES).writeShort(packetId));
        releasing = false;
      }
    }
  }
}
