package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.Optional;

/** A link that keeps its state on a {@link LinkBoard}. */
public abstract class BoardLink implements Link {
  public final LinkBoard board;

  protected BoardLink(LinkBoard board) {
    this.board = board;
  }

  @Override
  public final LinkName name() {
    return board.name();
  }

  @Override
  public final LinkStatus status() {
    return board.status();
  }

  @Override
  public final Optional<String> denial() {
    return board.denial();
  }
}
