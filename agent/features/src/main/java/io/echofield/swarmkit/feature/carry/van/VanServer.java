package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.carry.parcel.ParcelSigner;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.SwarmFacts;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.carry.CarryNote;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import io.echofield.swarmkit.wire.carry.VanAnswer;
import io.echofield.swarmkit.wire.carry.VanAnswer.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of the members at which this van stops. Not thread-safe. */
final class VanServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VanServer.class);

  /** The room for parcels in an answer, without the other fields. */
  private static final int PAGE_BYTES_MAX = PieceTransport.NOTE_BYTES_MAX - 150;

  private final VanStore store;
  private final VanMemory memory;
  private final CarryLimit limit;
  private final ParcelSigner signer;
  private final SwarmFacts facts;
  private final PieceTransport transport;
  private final Executor ownThread;
  private final Map<Author, Client> clients = new HashMap<>();

  /** What is under way with one member. */
  private static final class Client {
    private Runnable stopServing = () -> {};
    private Optional<PieceTransport.Fetching> fetching = Optional.empty();
    private long loadSerial;
    private Result loadResult = Result.REFUSED;

    void stopFetching() {
      fetching.ifPresent(PieceTransport.Fetching::close);
      fetching = Optional.empty();
    }

    boolean isLoading(long serial) {
      return fetching.isPresent() && loadSerial == serial;
    }
  }

  /** {@code ownThread} runs work later, on the thread that calls this object. */
  VanServer(
      VanStore store,
      VanMemory memory,
      CarryLimit limit,
      ParcelSigner signer,
      SwarmFacts facts,
      PieceTransport transport,
      Executor ownThread) {
    this.store = store;
    this.memory = memory;
    this.limit = limit;
    this.signer = signer;
    this.facts = facts;
    this.transport = transport;
    this.ownThread = ownThread;
  }

  /** Answers a request, unless that would use a metered or slow link. */
  void onRequest(Author member, CarryNote request) {
    if (!memory.place().near().members().contains(member)) {
      return;
    }
    VanAnswer.Builder answer = VanAnswer.newBuilder().setResult(Result.DONE);
    Client client = clients.computeIfAbsent(member, key -> new Client());
    try {
      switch (request.getBodyCase()) {
        case SEARCH -> {
          if (!accepted(member, request.getSearch().getRoutesList()).isEmpty()) {
            invite(member);
          }
          return;
        }
        case ROUTES -> answer.addAllRoutes(accepted(member, request.getRoutes().getRoutesList()));
        case LIST_AFTER ->
            answer.addAllParcels(page(member, ProtoBytes.bytes(request.getListAfter())));
        case LOAD ->
            answer.setResult(
                client.isLoading(request.getSerial())
                    ? client.loadResult
                    : load(member, client, request));
        case SERVE -> answer.setResult(serve(member, client, ProtoBytes.bytes(request.getServe())));
        case REMOVE -> remove(member, ProtoBytes.bytes(request.getRemove()));
        case LOADED_ALL -> {
          client.stopFetching();
          store.dropDownload(member);
          store.sync();
        }
        case INVITATION, ANSWER, BODY_NOT_SET -> answer.setResult(Result.REFUSED);
      }
    } catch (IOException e) {
      answer.setResult(onDiskError(FileErrors.of(e)));
    }
    reply(member, request.getSerial(), answer);
  }

  void invite(Author member) {
    send(member, CarryNote.newBuilder().setInvitation(true));
  }

  private List<ParcelRoute> accepted(Author origin, List<ParcelRoute> routes) {
    Map<Author, Member> members = facts.members();
    return routes.stream()
        .limit(VanClient.ROUTES_MAX)
        .filter(route -> route.getDestination().size() == Author.BYTES)
        .filter(route -> {
          Member destination = members.get(new Author(ProtoBytes.bytes(route.getDestination())));
          return destination != null
              && !destination.author().equals(signer.self())
              && memory.carries(origin, destination, route.getVia());
        })
        .toList();
  }

  private List<StoredParcel> page(Author member, Bytes after) {
    List<StoredParcel> page = new ArrayList<>();
    Map<Author, Member> members = facts.members();
    int bytes = 0;
    for (SignedParcel parcel : store.after(after)) {
      if (parcel.concerns(member) || mayInherit(member, parcel, members)) {
        bytes += parcel.stored().getSerializedSize();
        if (bytes > PAGE_BYTES_MAX) {
          break;
        }
        page.add(parcel.stored());
      }
    }
    return page;
  }

  private static boolean mayInherit(
      Author member, SignedParcel parcel, Map<Author, Member> members) {
    return members.containsKey(member)
        && members.get(member).hasAuthority()
        && parcel.isForAnyBase(members);
  }

  private Result load(Author member, Client client, CarryNote request) throws IOException {
    Member origin = facts.members().get(member);
    Optional<SignedParcel> valid =
        SignedParcel.read(request.getLoad())
            .filter(one ->
                origin != null && one.origin().equals(member) && signer.isSignedBy(origin, one));
    if (valid.isEmpty() || accepted(member, List.of(valid.get().route())).isEmpty()) {
      return Result.REFUSED;
    }
    SignedParcel parcel = valid.get();
    if (store.find(parcel.id()).isPresent()) {
      return Result.DONE;
    } else if (parcel.diskBytes() > store.roomBytes(limit, member, parcel.isStatus())) {
      return Result.NO_ROOM;
    } else if (parcel.isInline()) {
      return keep(parcel, Bytes.EMPTY);
    }
    PieceTransport.Wanted wanted =
        new PieceTransport.Wanted(
            member, parcel.fileId(), parcel.label().getSize(), false, store.reserve(parcel));
    client.loadSerial = request.getSerial();
    client.loadResult = Result.DOWNLOADING;
    client.fetching =
        Optional.of(
            transport.fetch(
                wanted,
                result ->
                    ownThread.execute(
                        () -> onFetched(client, request.getSerial(), parcel, result))));
    return Result.DOWNLOADING;
  }

  private void onFetched(
      Client client, long serial, SignedParcel parcel, PieceTransport.FetchResult result) {
    if (client.isLoading(serial)) {
      client.loadResult =
          switch (result.kind()) {
            case COMPLETE -> keep(parcel, result.hashes());
            case CHANGED -> Result.CHANGED;
            case METERED, BUDGET -> Result.REFUSED;
            case FAILED -> onDiskError(result.detail());
          };
      reply(parcel.origin(), serial, VanAnswer.newBuilder().setResult(client.loadResult));
    }
  }

  private Result keep(SignedParcel parcel, Bytes hashes) {
    try {
      store.add(
          parcel.withStored(
              StoredParcel.newBuilder()
                  .setLabel(parcel.stored().getLabel())
                  .setSignature(parcel.stored().getSignature())
                  .setLoaded(System.currentTimeMillis())
                  .setLoadedClock(memory.clockMillis())
                  .setHashes(ProtoBytes.proto(hashes))));
      return Result.DONE;
    } catch (IOException e) {
      return onDiskError(FileErrors.of(e));
    }
  }

  private static Result onDiskError(String reason) {
    LOG.warn("carry=failed reason=\"{}\"", reason);
    return Result.NO_ROOM;
  }

  private Result serve(Author member, Client client, Bytes id) throws IOException {
    Optional<SignedParcel> parcel =
        store
            .find(id)
            .filter(one ->
                one.destination().equals(member) || mayInherit(member, one, facts.members()));
    if (parcel.isEmpty()) {
      return Result.REFUSED;
    }
    Optional<Manifest> manifest = store.manifest(parcel.get());
    if (manifest.isEmpty()) {
      store.remove(parcel.get());
      return Result.REFUSED;
    }
    // In this order, so that a repeated request leaves no gap.
    Runnable stopEarlier = client.stopServing;
    client.stopServing = transport.serve(member, manifest.get(), store.content(parcel.get()));
    stopEarlier.run();
    memory.onDelivery();
    return Result.DONE;
  }

  private void remove(Author member, Bytes id) throws IOException {
    Optional<SignedParcel> parcel =
        store
            .find(id)
            .filter(one -> one.concerns(member) || mayInherit(member, one, facts.members()));
    if (parcel.isPresent()) {
      store.remove(parcel.get());
    }
  }

  private void reply(Author member, long serial, VanAnswer.Builder answer) {
    send(
        member,
        CarryNote.newBuilder()
            .setSerial(serial)
            .setAnswer(
                answer
                    .setHasDelivered(memory.hasDelivered())
                    .setRoomBytes(store.roomBytes(limit, member, false))));
  }

  private void send(Author member, CarryNote.Builder note) {
    transport.send(PieceTransport.Subject.CARRY, member, ProtoBytes.encode(note.build()));
  }

  /**
   * Ends all that is under way with other members than these. Incomplete downloads stay for the
   * next stop.
   */
  void retainClients(Set<Author> near) {
    for (Author member : List.copyOf(clients.keySet())) {
      if (!near.contains(member)) {
        Client client = clients.remove(member);
        client.stopFetching();
        client.stopServing.run();
      }
    }
  }

  @Override
  public void close() {
    retainClients(Set.of());
  }
}
