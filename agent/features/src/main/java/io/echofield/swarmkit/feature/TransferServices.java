package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.delivery.Sources;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.data.transport.PieceTransport;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The services that the transfer feature provides to other features. Thread-safe. */
public interface TransferServices {

  /** Returns the transport, and creates it at the first call. */
  PieceTransport transport();

  /** Returns the route to a member, if it is reachable. Must be called on the driver thread. */
  Optional<PacketRoute> route(Author member, SwarmNode core);

  /**
   * Whether packets reach a member over links that are neither metered nor slow. Must be called on
   * the driver thread.
   */
  boolean isNear(Author member, SwarmNode core);

  /**
   * Sets the listener that receives each note with its claimed, unverified author. It must not
   * block.
   */
  void setNoteListener(PieceTransport.Subject subject, BiConsumer<Author, Bytes> listener);

  /** Sets whether the links stay subscribed to packets for the sake of these notes. */
  void expectNotes(PieceTransport.Subject subject, boolean expected);

  /**
   * Opens a folder, unless it belongs to the system or to the node itself.
   *
   * @param needsConsent whether the path must be inside a folder that the machine's owner has
   *     accepted
   * @param writes whether files in the folder will be changed or deleted
   */
  OpenFolder openFolder(String path, boolean needsConsent, boolean writes) throws IOException;

  /** Sets who supplies the sources in {@code file.list}. */
  void setSources(Supplier<Sources> sources);

  /** Returns the file keys of the node's own files and folders, which must never be sent. */
  Set<Object> protectedFileKeys() throws IOException;
}
