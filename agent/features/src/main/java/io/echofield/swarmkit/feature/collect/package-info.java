/**
 * Transfers files from a station's folders to the base, outside the ledger.
 *
 * <p>On a station, {@code FolderScanner} finds files, {@code FileTracker} decides when each is
 * ready, {@code PiecePlanner} packs them into a piece, and {@code FileSource} offers it. On the
 * base, {@code FileSink} fetches the piece, {@code PieceUnpacker} stores it, and a signed receipt
 * goes back. {@code FolderStream} has the rules by which a receipt releases files.
 *
 * <p>These classes get their disk, clock and transport as parameters, so a simulation can run them.
 * {@code SourceRunner} and {@code ReceiverRunner} supply the real implementations.
 */
package io.echofield.swarmkit.feature.collect;
