package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccess.Invited;
import io.echofield.swarmkit.broker.BrokerAccess.Removed;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes a table of accounts. Agent and broker always have the same version. */
final class AccessCodec {
  private AccessCodec() {}

  static void write(DataOutputStream out, BrokerAccess access) throws IOException {
    writeBytes(out, access.accountKey());
    out.writeBoolean(access.open());
    out.writeInt(access.members().size());
    for (Map.Entry<NodeId, Bytes> member : access.members().entrySet()) {
      out.writeUTF(member.getKey().text());
      writeBytes(out, member.getValue());
    }
    out.writeInt(access.invited().size());
    for (Invited invited : access.invited()) {
      // An empty string stands for any name, since node names are never empty.
      out.writeUTF(invited.node().map(NodeId::text).orElse(""));
      writeBytes(out, invited.accountKey());
      out.writeUTF(invited.over());
    }
    out.writeInt(access.tools().size());
    for (ToolAccount tool : access.tools()) {
      out.writeUTF(tool.name());
      writeBytes(out, tool.passwordHash());
      writeTexts(out, tool.read());
      writeTexts(out, tool.write());
    }
    out.writeInt(access.removed().size());
    for (Removed former : access.removed()) {
      out.writeUTF(former.node().text());
      writeBytes(out, former.publicKey());
    }
    out.writeBoolean(access.awaitsRoster());
  }

  /** Reads exactly the bytes that {@link #write} wrote. */
  static BrokerAccess read(DataInputStream in) throws IOException {
    Bytes accountKey = readBytes(in);
    boolean open = in.readBoolean();
    TreeMap<NodeId, Bytes> members = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      members.put(new NodeId(in.readUTF()), readBytes(in));
    }
    List<Invited> invited = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      String node = in.readUTF();
      invited.add(
          new Invited(
              node.isEmpty() ? Optional.empty() : Optional.of(new NodeId(node)),
              readBytes(in),
              in.readUTF()));
    }
    List<ToolAccount> tools = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      tools.add(new ToolAccount(in.readUTF(), readBytes(in), readTexts(in), readTexts(in)));
    }
    List<Removed> removed = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      removed.add(new Removed(new NodeId(in.readUTF()), readBytes(in)));
    }
    return new BrokerAccess(accountKey, members, open, invited, tools, removed, in.readBoolean());
  }

  private static void writeBytes(DataOutputStream out, Bytes bytes) throws IOException {
    out.writeUTF(bytes.hex());
  }

  private static Bytes readBytes(DataInputStream in) throws IOException {
    return Bytes.ofHex(in.readUTF());
  }

  private static void writeTexts(DataOutputStream out, List<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeUTF(text);
    }
  }

  private static List<String> readTexts(DataInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(in.readUTF());
    }
    return texts;
  }
}
