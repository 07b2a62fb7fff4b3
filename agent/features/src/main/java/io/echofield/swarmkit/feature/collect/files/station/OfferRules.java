package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.Optional;

/** Decides how a piece is offered, and which pieces carriers take and keep. Not thread-safe. */
final class OfferRules {
  private final FolderSetting source;
  private final PieceChain chain;
  private final FixedPieces fixed;
  private final SourceFiles files;

  /** A fixed piece whose content the receiver could not get. */
  private Optional<StreamPosition> unavailable = Optional.empty();

  /** The position at which a whole journey has delivered nothing, for lack of room. */
  private Optional<StreamPosition> heldAt = Optional.empty();

  OfferRules(FolderSetting source, PieceChain chain, FixedPieces fixed, SourceFiles files) {
    this.source = source;
    this.chain = chain;
    this.fixed = fixed;
    this.files = files;
  }

  /** Takes note of the hold in a carried receipt, before that is applied. */
  void onCarriedHold(CollectHold hold) {
    heldAt = hold == CollectHold.NOT_HELD ? Optional.empty() : Optional.of(chain.confirmed());
  }

  /** Lets the receiver skip a fixed piece. */
  void markUnavailable(long number) {
    unavailable = fixed.position(number);
  }

  PieceOffer offer(PlannedPiece piece) {
    StreamPosition position = PieceFormat.positionOf(piece);
    return PieceFormat.offer(piece)
        .setMetered(source.metered())
        .setFixed(fixed.contains(position))
        .setSkip(unavailable.equals(Optional.of(position)))
        .build();
  }

  /**
   * Whether a piece stays off carriers. While the receiver has no room, they get only the next one,
   * or this source would keep them full.
   */
  boolean isHeldBack(long number) {
    return heldAt.equals(Optional.of(chain.confirmed()))
        && number > chain.confirmed().getNumber() + 1;
  }

  /** Whether a carrier should keep a piece, because it is unconfirmed or may be the only copy. */
  boolean isWorthCarrying(PieceOffer offer) throws IOException {
    StreamPosition position = PieceFormat.positionOf(offer);
    if (!fixed.contains(position)) {
      return !offer.getSkip() && (hasLostPackedFiles() || !chain.hasPassed(position));
    }
    return !isHeldBack(position.getNumber()) || !chain.hasFilesOf(fixed.get(position.getNumber()));
  }

  /** Whether a carrier may have the only copy of a file. */
  private boolean hasLostPackedFiles() {
    return files.index().tally().missingFiles() > 0 || !files.losses().lostHashes().isEmpty();
  }

  /** Whether a carrier that has a piece needs another parcel with its number. */
  boolean isSuperseded(PieceOffer offer) {
    StreamPosition position = PieceFormat.positionOf(offer);
    return !fixed.contains(position)
        || (heldAt.isPresent() && unavailable.equals(Optional.of(position)) && !offer.getSkip());
  }
}
