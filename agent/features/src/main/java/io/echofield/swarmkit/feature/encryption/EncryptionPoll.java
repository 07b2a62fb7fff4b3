package io.echofield.swarmkit.feature.encryption;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.MemberPoll;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The poll that asks whether members can read encrypted messages (K-17). */
public final class EncryptionPoll {
  /** The note text with which a member answers the poll. */
  public static final String ANSWER = "reads encrypted";

  static final RecordType<Boolean> TYPE =
      RecordType.released(
              "swarm-encrypt",
              RecordType.Writers.OPERATORS,
              (task, tasks) -> Optional.of(true),
              facts -> facts.authorName() + " asked who can read encrypted messages")
          .withRetention(client -> query(client, MemberPoll::questions));

  private EncryptionPoll() {}

  /** Reads the poll once the recent tasks are computed. Must not be called on the driver thread. */
  static <T> T query(NodeClient client, Function<MemberPoll, T> question) {
    client.repeatUntilDone(core -> core.ledger().index().advanceRecent());
    return client.query(core -> question.apply(of(core)));
  }

  public static MemberPoll of(SwarmNode node) {
    return new MemberPoll(node, TYPE, ANSWER);
  }

  public static Command question() {
    return TYPE.command(Map.of());
  }
}
