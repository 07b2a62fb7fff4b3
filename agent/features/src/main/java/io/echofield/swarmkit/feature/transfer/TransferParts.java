package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.wire.TransferWire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Creates and connects the components of the transfer feature. */
final class TransferParts {
  private final AcceptedFolders folders;
  private final Spool spool;
  private final OutputTexts texts;
  private final ProgressBoard board;
  private final TransferRouter router;
  private final Sender sender;
  private final TransferRunner runner;
  private final LiveSender liveSender;
  private final LiveWatches watches;
  private final PieceExchange pieces;
  private final TransferCargo cargo;

  TransferParts(
      AcceptedFolders folders,
      Spool spool,
      OutputTexts texts,
      ProgressBoard board,
      TransferRouter router,
      Sender sender,
      TransferRunner runner,
      LiveSender liveSender,
      LiveWatches watches,
      PieceExchange pieces,
      TransferCargo cargo) {
    this.folders = folders;
    this.spool = spool;
    this.texts = texts;
    this.board = board;
    this.router = router;
    this.sender = sender;
    this.runner = runner;
    this.liveSender = liveSender;
    this.watches = watches;
    this.pieces = pieces;
    this.cargo = cargo;
  }

  AcceptedFolders folders() {
    return folders;
  }

  Spool spool() {
    return spool;
  }

  OutputTexts texts() {
    return texts;
  }

  ProgressBoard board() {
    return board;
  }

  TransferRouter router() {
    return router;
  }

  TransferRunner runner() {
    return runner;
  }

  LiveWatches watches() {
    return watches;
  }

  PieceExchange pieces() {
    return pieces;
  }

  TransferCargo cargo() {
    return cargo;
  }

  static TransferParts of(
      FeatureContext node,
      TransferWire wire,
      DataUseSource dataUse,
      LogSource logs,
      SecretFiles secrets,
      RunningOutputs running,
      BiConsumer<Author, Bytes> noteListener) {
    List<Path> protectedPaths = new ArrayList<>(secrets.all());
    protectedPaths.addAll(node.setting(TransferModule.CONFIGURATION));
    protectedPaths.add(node.dataDir());
    protectedPaths.add(Path.of(Orders.FOLDER).getParent());
    Optional.ofNullable(System.getProperty("echofield.home"))
        .map(Path::of)
        .ifPresent(protectedPaths::add);
    AcceptedFolders folders =
        new AcceptedFolders(node.setting(TransferModule.FILES), protectedPaths);
    Spool spool = new Spool(node.dataDir());
    OutputTexts texts = new OutputTexts(node, logs, folders);
    ProgressBoard board = new ProgressBoard();
    TransferRouter router = new TransferRouter(node, wire, dataUse);
    Offers offers = new Offers(node, folders, spool, texts);
    Sender sender = new Sender(router, offers, board);
    TransferRunner runner =
        new TransferRunner(node, router, offers, new Destinations(folders, spool, texts), board);
    router.deliverTo(sender::enqueue, runner::enqueue);
    LiveSender liveSender =
        new LiveSender(
            running,
            router,
            watcher -> LiveWatches.mayWatch(node, watcher, node.signer().author()));
    LiveWatches watches = new LiveWatches(node, router);
    router.deliverLiveTo(liveSender::onRequest, watches::onReply);
    PieceExchange pieces =
        new PieceExchange(node.signer().author(), router, sender, runner, noteListener);
    router.deliverPiecesTo(pieces::receive);
    return new TransferParts(
        folders,
        spool,
        texts,
        board,
        router,
        sender,
        runner,
        liveSender,
        watches,
        pieces,
        new TransferCargo(node, runner, offers, spool));
  }

  /** Whether this process has taken part in a transfer. */
  boolean hasTasks() {
    return runner.hasSeenTransfers();
  }

  void close() {
    sender.close();
    liveSender.close();
    runner.close();
  }
}
