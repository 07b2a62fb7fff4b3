package io.echofield.swarmkit.feature.collect.files.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One source on a simulated base. The characters of a string stand for the bytes of a file. */
final class TestInbox {
  static final String HOME = "station/camera/";

  final SimulatedTree disk;
  FileTree tree;
  boolean fixed;
  long quotaBytes = 1L << 30;

  /** A segment, and the whole version that it belongs to. */
  record Part(FileSegment segment, String content) {
    Part damaged() {
      return new Part(segment, "?".repeat(content.length()));
    }

    Part range(int from, int to) {
      return with(changed -> changed.setOffset(from).setLength(to - from));
    }

    Part with(UnaryOperator<FileSegment.Builder> change) {
      return new Part(change.apply(segment.toBuilder()).build(), content);
    }
  }

  interface Act {
    void on(TestInbox base) throws IOException;
  }

  TestInbox() {
    this(1);
  }

  private TestInbox(long seed) {
    disk = new SimulatedTree(new SplittableRandom(seed));
    tree = disk;
  }

  static Bytes bytes(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
  }

  static ByteString hash(String content) {
    return ByteString.copyFrom(SwarmHash.sha256().digest(bytes(content).toArray()));
  }

  static Part whole(String path, String content) {
    return part(path, content, 0, 0, content.length());
  }

  /** Returns a range of a version whose first {@code base} bytes were delivered before. */
  static Part part(String path, String content, int base, int from, int to) {
    return new Part(
            FileSegment.newBuilder()
                .setPath(path)
                .setSize(content.length())
                .setHash(hash(content))
                .setBase(base)
                .build(),
            content)
        .range(from, to);
  }

  static Part grown(String path, String old, String added) {
    return part(path, old + added, old.length(), old.length(), old.length() + added.length());
  }

  static Part renamed(String path, String old, String added) {
    return grown(path, old, added).with(segment -> segment.setRenamedHash(hash(old)));
  }

  static Part patched(String path, String old, String head, String added) {
    return grown(path, head + old.substring(head.length()), added)
        .with(segment -> segment.setHead(ProtoBytes.proto(bytes(head))));
  }

  static Bytes piece(Part... parts) {
    PieceHeader header =
        PieceHeader.newBuilder()
            .addAllSegments(Stream.of(parts).map(Part::segment).toList())
            .build();
    return Stream.of(parts)
        .map(part ->
            bytes(part.content)
                .slice((int) part.segment.getOffset(), (int) PieceFormat.end(part.segment)))
        .reduce(PieceFormat.prefix(header), Bytes::concat);
  }

  /** Crashes before each change that an act makes, repeats the act, and checks the result. */
  static void crashAtEachStep(boolean powerCut, Act prepare, Act act, Act check)
      throws IOException {
    int crashes = 0;
    for (boolean finished = false; !finished; ) {
      TestInbox base = new TestInbox(crashes);
      prepare.on(base);
      AtomicInteger changesLeft = new AtomicInteger(crashes);
      base.disk.beforeChange =
          () -> {
            if (changesLeft.getAndDecrement() == 0) {
              throw new CancellationException();
            }
          };
      try {
        act.on(base);
        finished = true;
      } catch (CancellationException e) {
        crashes++;
        if (powerCut) {
          base.disk.losePower();
        }
        act.on(base);
      }
      assertThatCode(() -> check.on(base)).as("after crash %d", crashes).doesNotThrowAnyException();
    }
    assertThat(crashes).isGreaterThan(10);
  }

  SourceInbox inbox() {
    return new SourceInbox(tree, "station", "camera");
  }

  @CanIgnoreReturnValue
  PieceReceipt unpack(Part... parts) throws IOException {
    return unpack(piece(parts));
  }

  @CanIgnoreReturnValue
  PieceReceipt unpack(Bytes piece) throws IOException {
    return new PieceUnpacker(tree, inbox(), admit())
        .unpack(header(piece), Manifest.readable(piece), offer(piece))
        .build();
  }

  @CanIgnoreReturnValue
  PieceSalvager.Result salvage(Part... parts) throws IOException {
    return salvage(piece(parts));
  }

  @CanIgnoreReturnValue
  PieceSalvager.Result salvage(Bytes piece) throws IOException {
    return new PieceSalvager(tree, inbox(), admit())
        .salvage(header(piece), Manifest.readable(piece), offer(piece));
  }

  private StationQuota admit() throws IOException {
    StationQuota quota = new StationQuota(disk, "station", () -> Optional.of(quotaBytes), () -> 0);
    var _ = inbox().create(quota);
    return quota;
  }

  private static PieceHeader header(Bytes piece) throws IOException {
    return PieceFormat.readHeader(Manifest.readable(piece), piece.size()).orElseThrow();
  }

  private PieceOffer offer(Bytes piece) {
    return PieceOffer.newBuilder().setSize(piece.size()).setFixed(fixed).build();
  }

  /** Passes each path through a function, which may change it or throw, on its way to the disk. */
  void filterPaths(PathFilter filter) {
    tree =
        (FileTree)
            Proxy.newProxyInstance(
                FileTree.class.getClassLoader(),
                new Class<?>[] {FileTree.class},
                (proxy, method, arguments) -> {
                  for (int i = 0; i < method.getParameterCount(); i++) {
                    if (arguments[i] instanceof String path) {
                      arguments[i] = filter.apply(method.getName(), path);
                    }
                  }
                  try {
                    return method.invoke(disk, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
  }

  interface PathFilter {
    String apply(String operation, String path) throws IOException;
  }

  String read(String path) throws IOException {
    return text(disk.readAll(HOME + path).orElseThrow());
  }

  /** Returns the files that survive any power cut, as {@code path=content}. */
  List<String> stored() {
    return disk.syncedFiles().entrySet().stream()
        .map(file -> file.getKey().substring(HOME.length()) + "=" + text(file.getValue()))
        .toList();
  }
}
