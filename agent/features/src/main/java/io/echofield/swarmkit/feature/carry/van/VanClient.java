package io.echofield.swarmkit.feature.carry.van;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import io.echofield.swarmkit.feature.carry.parcel.StagingException;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.carry.CarryNote;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import io.echofield.swarmkit.wire.carry.RouteList;
import io.echofield.swarmkit.wire.carry.VanAnswer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A van, reached by notes and downloads. Only {@link #onAnswer} and {@link #onLeft} are
 * thread-safe.
 */
public final class VanClient implements Carrier, AutoCloseable {
  /** Maximum number of routes in one note. */
  static final int ROUTES_MAX = 60;

  private static final long RESEND_MILLIS = 1_000;

  /** Number of unanswered requests after which the van has left. */
  private static final int UNANSWERED_MAX = 20;

  /** Longest time for one parcel. A download that is given up continues at the next attempt. */
  private static final long PARCEL_MILLIS_MAX = 600_000;

  private final Member van;
  private final PieceTransport transport;
  private final Staging staging;
  private final UnaryOperator<Set<ParcelRoute>> chooseRoutes;
  private final BlockingQueue<CarryNote> answers = new ArrayBlockingQueue<>(64);
  private long serial = new SecureRandom().nextLong();
  private volatile long roomBytes;
  private boolean hasDelivered;
  private volatile boolean left;
  private Runnable stopServing = () -> {};

  /** The latest download. It stays open, so that the next one inherits its request window. */
  private Optional<PieceTransport.Fetching> fetching = Optional.empty();

  private Optional<ParcelDownload> prefetched = Optional.empty();

  private record ParcelDownload(Bytes parcelId, BlockingQueue<PieceTransport.FetchResult> ended) {
    /** A failed one is repeated, because the disk may have room for only one parcel at a time. */
    boolean mayYield(SignedParcel parcel) {
      return parcelId.equals(parcel.id())
          && ended.stream().allMatch(end -> end.kind() == PieceTransport.FetchResult.Kind.COMPLETE);
    }
  }

  /**
   * Creates a client.
   *
   * @param chooseRoutes returns those of the van's routes for which this node uses it
   */
  VanClient(
      Member van,
      PieceTransport transport,
      Staging staging,
      UnaryOperator<Set<ParcelRoute>> chooseRoutes) {
    this.van = van;
    this.transport = transport;
    this.staging = staging;
    this.chooseRoutes = chooseRoutes;
  }

  /** Splits routes into lists that fit into a note. */
  static List<RouteList> inLists(Collection<ParcelRoute> routes) {
    List<ParcelRoute> all = List.copyOf(routes);
    List<RouteList> lists = new ArrayList<>();
    for (int at = 0; at < all.size(); at += ROUTES_MAX) {
      lists.add(
          RouteList.newBuilder()
              .addAllRoutes(all.subList(at, Math.min(all.size(), at + ROUTES_MAX)))
              .build());
    }
    return lists;
  }

  /** Queues an answer. Never blocks; a dropped answer is requested again. */
  void onAnswer(CarryNote note) {
    var _ = answers.offer(note);
  }

  /**
   * Fails all further calls. An interrupt would close the files that other transfers are reading
   * too.
   */
  void onLeft() {
    left = true;
  }

  /** Whether the van says that it has ever delivered a parcel, and so is known to travel. */
  boolean hasDelivered() {
    return hasDelivered;
  }

  boolean hasLeft() {
    return left;
  }

  @Override
  public Optional<Member> van() {
    return Optional.of(van);
  }

  @Override
  public List<SignedParcel> list() throws IOException {
    List<SignedParcel> all = new ArrayList<>();
    for (int before = -1; before < all.size() && all.size() < PARCELS_MAX; ) {
      before = all.size();
      Bytes last = all.isEmpty() ? Bytes.EMPTY : all.get(before - 1).id();
      call(CarryNote.newBuilder().setListAfter(ProtoBytes.proto(last)))
          .getParcelsList()
          .forEach(stored ->
              SignedParcel.read(stored).filter(parcel -> follows(parcel, all)).ifPresent(all::add));
    }
    return all;
  }

  /** A van that repeated its parcels would cost thousands of requests and signature checks. */
  private static boolean follows(SignedParcel parcel, List<SignedParcel> listed) {
    return listed.isEmpty() || parcel.id().compareTo(listed.getLast().id()) > 0;
  }

  @Override
  public Set<ParcelRoute> accepted(Set<ParcelRoute> routes) throws IOException {
    Set<ParcelRoute> accepted = new HashSet<>();
    for (RouteList list : inLists(routes)) {
      accepted.addAll(call(CarryNote.newBuilder().setRoutes(list)).getRoutesList());
    }
    accepted.retainAll(routes);
    return chooseRoutes.apply(accepted);
  }

  @Override
  public long roomBytes() {
    return roomBytes;
  }

  @Override
  public Loading load(SignedParcel parcel, Shipment.Packed packed) {
    stopServing = transport.serve(van.author(), packed.manifest(), packed.content());
    CarryNote request = send(CarryNote.newBuilder().setLoad(parcel.stored()));
    return () -> {
      VanAnswer answer = await(request);
      stopServing.run();
      return switch (answer.getResult()) {
        case DONE -> LoadResult.STORED;
        case NO_ROOM -> LoadResult.NO_ROOM;
        case CHANGED -> LoadResult.CHANGED;
        case REFUSED, DOWNLOADING, UNRECOGNIZED -> throw new IOException("it has refused a parcel");
      };
    };
  }

  @Override
  public void onLoadedAll() throws IOException {
    call(CarryNote.newBuilder().setLoadedAll(true));
  }

  @Override
  public Optional<FileTree.Handle> fetch(SignedParcel parcel) throws IOException {
    Optional<ParcelDownload> begun = prefetched.filter(one -> one.mayYield(parcel));
    prefetched = Optional.empty();
    Optional<ParcelDownload> download = begun.isPresent() ? begun : beginDownload(parcel);
    if (download.isEmpty()) {
      // The van has lost this parcel, which must not end the stop.
      return Optional.empty();
    }
    for (long waited = 0; waited < PARCEL_MILLIS_MAX; waited += RESEND_MILLIS) {
      Optional<PieceTransport.FetchResult> result = poll(download.get().ended());
      if (result.isPresent()) {
        return switch (result.get().kind()) {
          case COMPLETE -> Optional.of(staging.takeDownload(van.author()));
          case CHANGED -> Optional.empty();
          case METERED, BUDGET -> throw new IOException("the link is metered");
          case FAILED -> throw new StagingException(result.get().detail());
        };
      }
      requireDone(askToServe(parcel));
    }
    throw new IOException("a parcel takes too long");
  }

  @Override
  public void prefetch(SignedParcel parcel) {
    try {
      prefetched = beginDownload(parcel);
    } catch (IOException e) {
      // The last parcel must still be stored, and the fetch reports the error.
    }
  }

  private Optional<ParcelDownload> beginDownload(SignedParcel parcel) throws IOException {
    if (askToServe(parcel).getResult() != VanAnswer.Result.DONE) {
      return Optional.empty();
    }
    ParcelDownload download = new ParcelDownload(parcel.id(), new LinkedBlockingQueue<>());
    Path folder = staging.downloadFolder(van.author());
    fetching =
        Optional.of(
            transport.fetch(
                new PieceTransport.Wanted(
                    van.author(), parcel.fileId(), parcel.label().getSize(), false, folder),
                download.ended()::add));
    return Optional.of(download);
  }

  private VanAnswer askToServe(SignedParcel parcel) throws IOException {
    return call(CarryNote.newBuilder().setServe(ProtoBytes.proto(parcel.id())));
  }

  @Override
  public void remove(SignedParcel parcel) throws IOException {
    requireDone(call(CarryNote.newBuilder().setRemove(ProtoBytes.proto(parcel.id()))));
  }

  private static void requireDone(VanAnswer answer) throws IOException {
    if (answer.getResult() != VanAnswer.Result.DONE) {
      throw new IOException("it has refused a request");
    }
  }

  @CanIgnoreReturnValue
  private VanAnswer call(CarryNote.Builder request) throws IOException {
    return await(send(request));
  }

  private CarryNote send(CarryNote.Builder request) {
    CarryNote note = request.setSerial(++serial).build();
    transport.send(PieceTransport.Subject.CARRY, van.author(), ProtoBytes.encode(note));
    return note;
  }

  private VanAnswer await(CarryNote request) throws IOException {
    long endMillis = LinkThread.monoMillis() + PARCEL_MILLIS_MAX;
    int unanswered = 0;
    while (unanswered < UNANSWERED_MAX && LinkThread.monoMillis() < endMillis) {
      Optional<CarryNote> note = poll(answers);
      if (note.isEmpty()) {
        unanswered++;
        transport.send(PieceTransport.Subject.CARRY, van.author(), ProtoBytes.encode(request));
      } else if (note.get().getSerial() == request.getSerial()) {
        unanswered = 0;
        VanAnswer answer = note.get().getAnswer();
        if (answer.getResult() != VanAnswer.Result.DOWNLOADING) {
          roomBytes = Math.max(0, answer.getRoomBytes());
          hasDelivered = answer.getHasDelivered();
          return answer;
        }
      }
    }
    throw new IOException("it does not answer");
  }

  private <T> Optional<T> poll(BlockingQueue<T> queue) throws IOException {
    if (left) {
      throw new IOException("it has left");
    }
    try {
      return Optional.ofNullable(queue.poll(RESEND_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  @Override
  public void close() {
    stopServing.run();
    fetching.ifPresent(PieceTransport.Fetching::close);
  }
}
