package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.remedy.host.OneLine;
import io.echofield.swarmkit.wire.TransferMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * Answers the calls by which commands hand over files and collect what was fetched. The agent never
 * opens a path of its caller: it may have other rights.
 */
record FileCalls(FeatureContext node, TransferParts parts) {
  private static final int READ_BYTES = 512 * 1_024;

  Row upload(Arguments arguments) throws IOException {
    if (!arguments.text("id").matches("[0-9a-f-]{8,36}")) {
      throw new IllegalArgumentException("`id` must be a UUID");
    }
    Optional<Bytes> file =
        parts
            .spool()
            .upload(
                arguments.text("id"),
                arguments.number("size", 0, 0, TransferMessage.FILE_BYTES_MAX),
                arguments.number("offset", 0, 0, TransferMessage.FILE_BYTES_MAX),
                Bytes.copyOf(
                    Base64.getDecoder().decode(arguments.optionalText("bytes").orElse(""))),
                parts.runner().neededFiles());
    if (file.isPresent() || arguments.number("offset", 0, 0, Long.MAX_VALUE) == 0) {
      parts.runner().wake(); // so that the copy is deleted if no task follows
    }
    return Documents.of("file.upload").with("file", file.map(Bytes::hex));
  }

  Row read(Arguments arguments) throws IOException {
    try (FileChannel file = FileChannel.open(fetched(arguments))) {
      long offset = arguments.number("offset", 0, 0, file.size());
      int length = (int) Math.min(READ_BYTES, file.size() - offset);
      byte[] bytes = Manifest.readable(file).read(offset, length).toArray();
      return Documents.of("file.read")
          .with("size", file.size())
          .with("bytes", Base64.getEncoder().encodeToString(bytes));
    }
  }

  Row forget(Arguments arguments) throws IOException {
    Files.deleteIfExists(fetched(arguments));
    return Documents.of("file.forget");
  }

  private Path fetched(Arguments arguments) {
    return Transfer.of(task(arguments))
        .filter(transfer -> transfer.kind() == TransferKind.GET)
        .map(parts.spool()::fetched)
        .filter(Files::exists)
        .orElseThrow(
            () ->
                new CallRefusal(
                    Exit.FAILED,
                    "this node does not have that file, or no longer",
                    "fetch it again: echofield file get NODE PATH"));
  }

  private TaskView task(Arguments arguments) {
    return new NodeClient(node.driver()).ask(core -> new Lookup(core).task(arguments.text("id")));
  }

  /** Answers {@code task.output} with all that this node has. */
  Row output(Arguments arguments) throws IOException {
    TaskView task = task(arguments);
    if (task.body().action().equals(InternalTasks.GROUP)) {
      throw new CallRefusal(
          Exit.USAGE,
          "this is a group, and each machine has its own output",
          "its tasks are listed by: echofield task show " + task.id().key().brief());
    }
    Optional<String> stored = parts.texts().stored(task);
    Optional<Author> runner = task.target().or(task::holder);
    Optional<Transfer> transfer = Transfer.of(task);
    String result = OutputTexts.result(task);
    boolean isOwn = runner.filter(node.signer().author()::equals).isPresent();
    boolean hasMore =
        result.startsWith(OneLine.CUT) || task.remarks().stream().anyMatch(FileCalls::namesReport);
    return new NodeClient(node.driver())
        .ask(
            core ->
                Documents.of("task.output")
                    .with("id", task.id().toString())
                    .with("status", task.status().word())
                    .with("node", runner.map(core::nameOf))
                    .with("text", stored.orElse(result))
                    .with("stored", stored.isPresent())
                    .with("more_there", hasMore && !isOwn && transfer.isEmpty())
                    .with(
                        "transfer",
                        transfer.map(one -> new TransferList(node, parts).row(one, core))));
  }

  /** Whether a remark may be about an action that wrote a report on its machine. */
  private static boolean namesReport(Entry remark) {
    String text =
        remark.body() instanceof Body.Result result
            ? result.text()
            : remark.body() instanceof Body.Note note ? note.text() : "";
    return text.contains("/diagnostics-") || text.contains("restart");
  }
}
