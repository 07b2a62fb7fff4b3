package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The roster in force, computed from the authority's entries, and the known public keys.
 *
 * <p>In a swarm with an authority, a version takes effect once all its items and all lower versions
 * are here with valid signatures. The result depends only on the set of roster entries. The key of
 * a revoked member stays known, because all nodes must judge its signatures alike, whenever they
 * receive them. An open swarm has no roster. There a node learns keys from any peer, which is safe
 * because a key ID is the hash of its key.
 *
 * <p>Each version is applied once, when it is complete. All versions are reapplied, from memory,
 * only if an item of an applied version arrives late, which requires two authorities. Not
 * thread-safe.
 */
public final class RosterState implements Roster {
  /**
   * Maximum number of public keys learned from peers in an open swarm. Further keys are ignored,
   * and their authors' entries stay unverified.
   */
  static final int LEARNED_KEYS_MAX = 4_096;

  /** Length of one link in the swarm key chain: an authentication tag and an encrypted key. */
  private static final int KEY_LINK_BYTES = 48;

  // Set at construction.
  private final SwarmHash hash;
  private final Verifier verifier;
  private final Optional<Bytes> authorityKey;
  private final Optional<Author> authority;
  private final Author self;
  // Roster items received so far.
  private final SortedMap<Integer, RosterVersion> versions = new TreeMap<>();
  private int itemCount;
  private boolean needsRebuild;
  private boolean forked;
  private Optional<KeyHolders> keyHolders = Optional.empty();
  // The roster currently in force.
  private int version;
  private int keyVersion;
  private int ownAdmissionVersion;
  private final SortedMap<Author, Member> members = new TreeMap<>();
  private final SortedMap<Author, Long> joinedMillisByMember = new TreeMap<>();
  private final SortedMap<Author, Bytes> rosterKeyByAuthor = new TreeMap<>();
  private final SortedMap<Author, List<Body.RosterItem.Head>> headsByRevokedAuthor =
      new TreeMap<>();
  private final SortedMap<Author, Member> formerMembers = new TreeMap<>();
  private final SortedMap<Author, NodeId> formerNames = new TreeMap<>();
  private final List<Author> takeovers = new ArrayList<>(); // most recent takeover first
  private final List<KeyGrant> grants = new ArrayList<>();
  private final List<Bytes> keyLinks = new ArrayList<>();
  private int pauseVersion;
  private boolean paused;
  // Public keys known from outside the roster.
  private final SortedMap<Author, Bytes> learnedKeyByAuthor = new TreeMap<>();
  private final SortedMap<Author, Bytes> ownKeyByAuthor = new TreeMap<>();

  /**
   * A swarm key for this node, from the current roster. Two authorities may issue the same version
   * at the same time: all members then use the key of the greater epoch.
   *
   * @param epoch the epoch of the authority's log, as an unsigned number
   */
  public record KeyGrant(int keyVersion, long epoch, Bytes wrappedKey)
      implements Comparable<KeyGrant> {
    @Override
    public int compareTo(KeyGrant other) {
      int byVersion = Integer.compare(keyVersion, other.keyVersion);
      return byVersion != 0 ? byVersion : Long.compare(epoch, other.epoch);
    }
  }

  /** {@code authorityKey} is empty in an open swarm. */
  public RosterState(SwarmHash hash, Verifier verifier, Optional<Bytes> authorityKey, Signer self) {
    this.hash = hash;
    this.verifier = verifier;
    this.authorityKey = authorityKey;
    this.authority = authorityKey.map(verifier::author);
    this.self = self.author();
    ownKeyByAuthor.put(self.author(), self.publicKey());
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public boolean isOpen() {
    return authority.isEmpty();
  }

  /**
   * {@inheritDoc}
   *
   * <p>The pause item with the highest version applies. On a tie, pausing wins.
   */
  @Override
  public boolean isPaused() {
    return paused;
  }

  /** Returns the version of the newest pause item; 0 if there is none. */
  public int pauseVersion() {
    return pauseVersion;
  }

  @Override
  public List<Member> members() {
    return new ArrayList<>(members.values());
  }

  @Override
  public Optional<Member> member(Author author) {
    return Optional.ofNullable(members.get(author));
  }

  /** Returns the name that a member had before its last rename, unless a member has it now. */
  public Optional<NodeId> formerName(Author author) {
    return Optional.ofNullable(formerNames.get(author))
        .filter(old -> members.values().stream().noneMatch(each -> each.name().equals(old)));
  }

  /** Returns the base node: the member that most recently took over the authority key. */
  public Optional<Member> base() {
    return takeovers.stream().flatMap(author -> member(author).stream()).findFirst();
  }

  /** Returns when a member joined, by the authority's clock; 0 if the author is not a member. */
  public long memberSinceMillis(Author author) {
    return joinedMillisByMember.getOrDefault(author, 0L);
  }

  @Override
  public Optional<Bytes> publicKey(Author author) {
    if (authority.isPresent() && authority.get().equals(author)) {
      return authorityKey;
    }
    Bytes key = rosterKeyByAuthor.getOrDefault(author, ownKeyByAuthor.get(author));
    return Optional.ofNullable(key != null ? key : learnedKeyByAuthor.get(author));
  }

  /**
   * Returns whether every node with this roster can verify the author's signatures: it is or was a
   * member, it is the authority, or the swarm is open, where signatures come with their key.
   */
  public boolean isVerifiableByAll(Author author) {
    return isOpen() || authority.get().equals(author) || rosterKeyByAuthor.containsKey(author);
  }

  /** Returns the swarm keys for this node in the current roster, the newest last. */
  public List<KeyGrant> keyGrants() {
    return grants.stream().sorted().toList();
  }

  /**
   * Whether a wrapped key is a link in the key chain. Links are addressed to the authority, which
   * is not a member.
   */
  static boolean isKeyLink(Body.RosterItem.WrappedKey key, Author authority) {
    return key.member().equals(authority) && key.wrapped().size() == KEY_LINK_BYTES;
  }

  /**
   * Returns the links of the key chain, oldest first. Each is an earlier key encrypted with a later
   * one.
   */
  public List<Bytes> keyLinks() {
    return List.copyOf(keyLinks);
  }

  /**
   * Returns whether the swarm uses encryption, which begins with the first link in the key chain
   * (K-16).
   */
  public boolean encrypts() {
    return !keyLinks.isEmpty();
  }

  /** Returns the greatest version of a swarm key in the current roster; 0 if there is none. */
  public int keyVersion() {
    return keyVersion;
  }

  /** Returns the roster version that introduced the newest swarm key. */
  public int versionOfNewestKey() {
    return versions.entrySet().stream()
        .filter(each -> each.getValue().keyVersion() == keyVersion)
        .mapToInt(Map.Entry::getKey)
        .findFirst()
        .orElse(version);
  }

  /**
   * Returns a number that increases whenever the members, their rights or the keys may have
   * changed. Watch it instead of {@link #version}, which may stay the same after a takeover from an
   * old recovery file.
   */
  public int revision() {
    return itemCount;
  }

  /**
   * Returns the number of roster items signed by the authority, including those not yet applied.
   */
  public int itemCount() {
    return itemCount;
  }

  /** Returns the revoked authors with the ends of the prefixes that stay accepted. */
  public SortedMap<Author, List<Body.RosterItem.Head>> revoked() {
    return Collections.unmodifiableSortedMap(headsByRevokedAuthor);
  }

  /**
   * Returns the last member record of a revoked author; empty if it is a current member or never
   * was one.
   */
  public Optional<Member> formerMember(Author author) {
    return Optional.ofNullable(formerMembers.get(author));
  }

  @Override
  public Optional<Member> lostMember(Author author) {
    Optional<Member> member = formerMember(author);
    if (member.isPresent()
        && headsByRevokedAuthor.get(author).stream().anyMatch(RemovalCut::isOpenEnded)) {
      return member;
    }
    return Optional.empty();
  }

  /** Returns the entries that make this node a member; none if it never was one. */
  public List<Entry> ownAdmission(LedgerReader reader) {
    return ownAdmissionVersion == 0
        ? List.of()
        : read(reader, ownAdmissionVersion, 1).stream()
            .filter(entry ->
                ((Body.RosterItem) entry.body()).item() instanceof Body.RosterItem.Member member
                    && member.publicKey().equals(ownKeyByAuthor.get(self)))
            .toList();
  }

  /**
   * Returns which members hold the newest swarm key. Reads entries only if two authorities may have
   * changed the roster.
   */
  public KeyHolders keyHolders(LedgerReader reader) {
    if (keyHolders.isEmpty()) {
      // A missing grant can reveal a second authority even if no forked version has arrived. The
      // first key needs no grant.
      boolean lacksKey =
          keyVersion > 1 && grants.stream().noneMatch(grant -> grant.keyVersion() == keyVersion);
      keyHolders =
          Optional.of(
              (forked || lacksKey) && keyVersion > 0
                  ? KeyHolders.of(read(reader, versionOfNewestKey(), Integer.MAX_VALUE), this)
                  : KeyHolders.CONSISTENT);
    }
    return keyHolders.get();
  }

  /** Learns a key that a peer sent, only in an open swarm; returns whether it is new. */
  public boolean learnKey(Bytes publicKey) {
    if (!isOpen() || publicKey.size() != 32 || learnedKeyByAuthor.size() >= LEARNED_KEYS_MAX) {
      return false;
    }
    Author author = verifier.author(publicKey);
    return !ownKeyByAuthor.containsKey(author)
        && learnedKeyByAuthor.putIfAbsent(author, publicKey) == null;
  }

  /** Returns a short hash of the key IDs of the authority and of all learned keys. */
  long keyFingerprint() {
    MessageDigest digest = SwarmHash.sha256();
    authority.ifPresent(author -> author.bytes().into(digest));
    learnedKeyByAuthor.keySet().forEach(author -> author.bytes().into(digest));
    return Bytes.copyOf(digest.digest()).longAt(0);
  }

  /** Adds a new roster entry. Returns whether {@link #update} must be called. */
  public boolean add(StoredEntry stored) {
    if (isAuthoritative(stored)) {
      int number = versionOf(stored.entry());
      RosterVersion rosterVersion = versions.computeIfAbsent(number, any -> new RosterVersion());
      boolean changes = rosterVersion.add(stored, self);
      itemCount++;
      forked |= rosterVersion.isForked();
      keyHolders = Optional.empty();
      if (number <= version) {
        needsRebuild |= changes || !rosterVersion.isComplete();
        keyVersion = Math.max(keyVersion, rosterVersion.keyVersion());
      }
    }
    return needsRebuild || isNextComplete();
  }

  /** Applies the entries that were added; returns whether the current roster changed. */
  public boolean update() {
    return needsRebuild ? applyAll() : applyNext();
  }

  private boolean isNextComplete() {
    RosterVersion next = versions.get(version + 1);
    return next != null && next.isComplete();
  }

  private boolean applyNext() {
    int before = version;
    while (isNextComplete()) {
      version++;
      RosterVersion next = versions.get(version);
      next.changes().forEach(this::applyChange);
      keyVersion = Math.max(keyVersion, next.keyVersion());
    }
    return version != before;
  }

  private boolean applyAll() {
    int before = version;
    boolean pausedBefore = paused;
    List<Member> membersBefore = members();
    SortedMap<Author, List<Body.RosterItem.Head>> revokedBefore =
        new TreeMap<>(headsByRevokedAuthor);
    needsRebuild = false;
    version = 0;
    keyVersion = 0;
    ownAdmissionVersion = 0;
    members.clear();
    joinedMillisByMember.clear();
    rosterKeyByAuthor.clear();
    headsByRevokedAuthor.clear();
    formerMembers.clear();
    takeovers.clear();
    formerNames.clear();
    grants.clear();
    keyLinks.clear();
    pauseVersion = 0;
    paused = false;
    applyNext();
    return version != before
        || paused != pausedBefore
        || !members().equals(membersBefore)
        || !headsByRevokedAuthor.equals(revokedBefore);
  }

  /**
   * Reads the authority's roster items in version order, starting at {@code fromVersion}. Stops
   * after the version that brings the total to {@code targetCount}.
   */
  public List<Entry> read(LedgerReader reader, int fromVersion, int targetCount) {
    int count = 0;
    int last = fromVersion;
    long firstArrival = Long.MAX_VALUE;
    for (Map.Entry<Integer, RosterVersion> each : versions.tailMap(fromVersion).entrySet()) {
      if (count < targetCount) {
        last = each.getKey();
        count += each.getValue().itemCount();
        firstArrival = Math.min(firstArrival, each.getValue().firstArrival());
      }
    }
    if (count == 0) {
      return List.of();
    }
    int toVersion = last;
    return RosterEntries.arrivedAfter(firstArrival - 1, reader)
        .filter(this::isAuthoritative)
        .map(StoredEntry::entry)
        .filter(entry -> versionOf(entry) >= fromVersion && versionOf(entry) <= toVersion)
        .limit(count)
        .sorted(
            Comparator.comparingInt(RosterState::versionOf)
                .thenComparing(Entry::log)
                .thenComparingLong(Entry::seq))
        .toList();
  }

  private static int versionOf(Entry item) {
    return ((Body.RosterItem) item.body()).version();
  }

  /**
   * Returns whether an entry is an item signed by the authority of this swarm. The authority's key
   * never changes, so the result from the entry's arrival remains correct.
   */
  public boolean isAuthoritative(StoredEntry stored) {
    Entry entry = stored.entry();
    return entry.body() instanceof Body.RosterItem
        && isAuthority(entry.author())
        && stored.signatureValid();
  }

  /**
   * Returns whether the entry's own signature is valid under its author's key; false if no key is
   * known.
   */
  public boolean hasValidSignature(Entry entry) {
    return entry.signed()
        && publicKey(entry.author()).filter(key -> hasValidSignature(entry, key)).isPresent();
  }

  /** Whether this is the authority's key ID. */
  public boolean isAuthority(Author author) {
    return authority.filter(author::equals).isPresent();
  }

  boolean isSignedByAuthority(Bytes message, Bytes signature) {
    return authorityKey.filter(key -> verifier.verify(key, message, signature)).isPresent();
  }

  /**
   * Hints that {@link #hasValidSignature} will be called for these entries in order, so that they
   * can be verified in advance.
   */
  void preverify(List<Entry> entries) {
    List<Verifier.SignatureCheck> checks = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.signed()) {
        Bytes message = hash.entrySignInput(entry.unsignedPart());
        publicKey(entry.author())
            .ifPresent(
                key -> checks.add(new Verifier.SignatureCheck(key, message, entry.signature())));
      }
    }
    verifier.preverify(checks);
  }

  private boolean hasValidSignature(Entry entry, Bytes publicKey) {
    return verifier.verify(publicKey, hash.entrySignInput(entry.unsignedPart()), entry.signature());
  }

  private void applyChange(RosterVersion.Change change) {
    switch (change.item()) {
      case Body.RosterItem.Member member -> applyMember(member, change);
      case Body.RosterItem.Revoke revoke -> revoke(revoke);
      case Body.RosterItem.WrappedKey key when key.member().equals(self) ->
          grants.add(new KeyGrant(key.keyVersion(), change.epoch(), key.wrapped()));
      case Body.RosterItem.WrappedKey key -> keyLinks.add(key.wrapped());
      case Body.RosterItem.Pause pause -> {
        if (pause.version() >= pauseVersion) {
          paused = pause.paused() || (paused && pause.version() == pauseVersion);
          pauseVersion = pause.version();
        }
      }
    }
  }

  private void applyMember(Body.RosterItem.Member member, RosterVersion.Change change) {
    Author author = verifier.author(member.publicKey());
    rosterKeyByAuthor.put(author, member.publicKey());
    headsByRevokedAuthor.remove(author);
    formerMembers.remove(author);
    ownAdmissionVersion = author.equals(self) ? version : ownAdmissionVersion;
    joinedMillisByMember.putIfAbsent(author, change.wallMillis());
    member(author)
        .map(Member::name)
        .filter(old -> !old.equals(member.name()))
        .ifPresent(old -> formerNames.put(author, old));
    members.put(
        author, new Member(member.name(), author, member.publicKey(), member.capabilities()));
    takeovers.remove(author);
    if (members.get(author).hasAuthority()) {
      takeovers.add(0, author);
    }
  }

  /**
   * Applies a revocation. The heads of several revocations accumulate, because an author may have
   * more logs than one can list.
   */
  private void revoke(Body.RosterItem.Revoke revoke) {
    Author author = revoke.author();
    Member member = members.remove(author);
    joinedMillisByMember.remove(author);
    if (member != null) {
      formerMembers.put(author, member);
    }
    List<Body.RosterItem.Head> heads =
        new ArrayList<>(headsByRevokedAuthor.getOrDefault(author, List.of()));
    heads.addAll(revoke.heads());
    headsByRevokedAuthor.put(author, heads.stream().distinct().toList());
  }
}
