package io.echofield.swarmkit.feature.transfer.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.transport.Sender;
import io.echofield.swarmkit.data.transport.StreamId;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.output.OutputTexts;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfferCatalogueTest {
  private static final Bytes CONTENT = TestNode.random(1, 1_000);

  @TempDir Path folder;
  private final BlockingQueue<Content> answers = new LinkedBlockingQueue<>();
  private final ProgressBoard board = new ProgressBoard();
  private TestNode node;
  private Spool spool;
  private Offers offers;
  private Sender sender;
  private OfferCatalogue catalogue;
  private Bytes file;
  private Transfer put;

  @BeforeEach
  void putAFile() throws IOException {
    node = new TestNode(folder);
    spool = new Spool(folder);
    AcceptedFolders folders = new AcceptedFolders(List.of(), List.of());
    offers = new Offers(node, folders, spool, new OutputTexts(node, null, log -> false, folders));
    TransferRouter router = node.router();
    sender = new Sender(router);
    catalogue = new OfferCatalogue(router, offers, board);
    router.deliverTo(StreamId.Kind.FILE, request -> {}, message -> answers.add(message.content()));
    file = spool.upload("a", CONTENT.size(), 0, CONTENT, Set.of()).orElseThrow();
    put = put(1);
    offers.retainOnly(List.of(put));
  }

  @AfterEach
  void stop() {
    sender.close();
    offers.close();
  }

  private Transfer put(int number) {
    return node.put(number, node.signer().author(), folder.resolve("a"), file, CONTENT.size());
  }

  private void request(Transfer transfer, Bytes id, long offset, int length) {
    Bytes prefix = id.slice(0, TransferMessage.FILE_PREFIX_BYTES);
    sender.serve(
        transfer.toSource(new Request(prefix, 7, offset, length, 400, 600, true)), catalogue);
  }

  private Content answer() throws InterruptedException {
    return answers.poll(1, TimeUnit.MINUTES);
  }

  @Test
  void theStreamHasHashesThenContentInPartsOfTheRequestedSize() throws Exception {
    Bytes stream = spool.manifest(file).orElseThrow().hashes().concat(CONTENT);
    request(put, file, 10, 5_000);
    assertThat(List.of(answer(), answer(), answer()))
        .containsExactly(
            new Part(7, 10, stream.slice(10, 410)),
            new Part(7, 410, stream.slice(410, 810)),
            new Part(7, 810, stream.slice(810, 1_032)));
    assertThat(board.of(put.key()).orElseThrow().bytes()).isEqualTo(400);
  }

  @Test
  void requestsBeyondTheEndOrOfUnknownTasksGetNothing() throws Exception {
    request(put, file, 1_032, 100);
    request(put(2), file, 0, 100);
    request(put, file, 32, 1);
    assertThat(answer()).isEqualTo(new Part(7, 32, CONTENT.slice(0, 1)));
  }

  @Test
  void aRequestForAnotherFileGetsAnOffer() throws Exception {
    request(put, TestNode.random(2, 32), 0, 100);
    assertThat(answer())
        .isInstanceOfSatisfying(Offer.class, offer -> assertThat(offer.file()).isEqualTo(file));
  }

  @Test
  void aDeletedCopyIsReportedAsGone() throws Exception {
    Files.delete(folder.resolve(Spool.FOLDER).resolve(file.hex()));
    request(put, file, 0, 100);
    assertThat(answer()).isEqualTo(Refusal.GONE);
  }

  @Test
  void aCopyThatIsDeletedBetweenTwoRequestsIsReportedAsGone() throws Exception {
    request(put, file, 32, 1);
    assertThat(answer()).isInstanceOf(Part.class);
    Files.delete(folder.resolve(Spool.FOLDER).resolve(file.hex()));
    request(put, file, 33, 1);
    assertThat(answer()).isEqualTo(Refusal.GONE);
  }
}
