package io.echofield.swarmkit.app.notices;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.NoticeDesk;
import io.echofield.swarmkit.notice.WayException;
import io.echofield.swarmkit.notice.Ways;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notices to their destinations, and keeps those that cannot leave yet, also over a restart.
 * Any thread.
 */
public final class NoticeOffice implements NoticeDesk {
  private static final Logger LOG = LoggerFactory.getLogger(NoticeOffice.class);

  /** With more notices than this for one destination, the oldest are dropped. */
  static final int LETTERS_MAX = 200;

  /** More notices than this become a summary. */
  private static final int SINGLY_MAX = 5;

  /** Notices that waited longer become a summary. */
  private static final Duration LONG = Duration.ofDays(7);

  /** A notice that waited longer says when it was written. */
  private static final Duration SOON = Duration.ofMinutes(2);

  private static final long CALL_SECONDS_MAX = 20;

  private final Ways ways;
  private final List<Destination> everybody;
  private final LetterFile file;

  /** The incidents that no destination has accepted yet. */
  private final WaitingFile unreported;

  private final InstantSource clock;
  private final LongSupplier nanos;
  private final Map<Destination, Outlet> outlets = new LinkedHashMap<>();

  /** Oldest first; guarded by this object's monitor, which is never held during a call. */
  private final List<Letter> letters = new ArrayList<>();

  private final NoticeTimes times = new NoticeTimes();

  /**
   * @param everybody where notices go that are for people in general
   * @param folder for the notices that wait
   */
  public NoticeOffice(Ways ways, List<Destination> everybody, Path folder, InstantSource clock) {
    this(ways, everybody, folder, clock, System::nanoTime);
  }

  NoticeOffice(
      Ways ways,
      List<Destination> everybody,
      Path folder,
      InstantSource clock,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.ways = ways;
    this.everybody = List.copyOf(everybody);
    this.file = new LetterFile(folder.resolve("waiting.json"));
    this.unreported = new WaitingFile(folder);
    this.clock = clock;
    file.read().stream()
        .map(Letter::read)
        .flatMap(Optional::stream)
        // What was for an address that somebody removed since went to the others.
        .filter(letter -> !letter.action().isEmpty() || everybody.contains(letter.to()))
        .forEach(letters::add);
  }

  /** Whether there is anybody to tell. */
  public boolean hasReceivers() {
    return !everybody.isEmpty();
  }

  private static long deadline() {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(CALL_SECONDS_MAX);
  }

  private synchronized Outlet outlet(Destination to) {
    return outlets.computeIfAbsent(to, each -> new Outlet(ways.to(each), nanos));
  }

  private List<Outlet> everywhere() {
    return everybody.stream().map(this::outlet).toList();
  }

  /**
   * Tells everybody. If at least one destination accepts the notice, it is kept for the others.
   *
   * @return whether any destination accepted it; if not, it is not kept
   */
  public boolean tell(Notice notice) {
    List<Letter> rest = new ArrayList<>();
    for (Destination to : everybody) {
      Outlet outlet = outlet(to);
      if (!outlet.isReady() || !accepts(outlet, notice)) {
        rest.add(new Letter(to, notice, ""));
      }
    }
    if (rest.size() == everybody.size()) {
      return false;
    }
    rest.forEach(this::keep);
    return true;
  }

  private static boolean accepts(Outlet outlet, Notice notice) {
    try {
      outlet.send(notice, deadline());
      return true;
    } catch (WayException e) {
      LOG.info("notice=waits to=\"{}\" reason=\"{}\"", outlet.name(), e.getMessage());
      return false;
    }
  }

  @Override
  public Optional<String> send(Destination to, Notice notice, String action, long deadlineNanos)
      throws WayException {
    Outlet outlet = outlet(to);
    Optional<String> why = Optional.of("more than " + Outlet.HOUR_MAX + " notices in an hour");
    if (outlet.isReady() || outlet.fault().isPresent()) {
      try {
        outlet.send(notice, Math.min(deadlineNanos, deadline()));
        return Optional.empty();
      } catch (WayException e) {
        if (e.isLasting()) {
          throw e;
        }
        why = Optional.of(e.getMessage());
      }
    }
    keep(new Letter(to, notice, action));
    return why;
  }

  private synchronized void keep(Letter letter) {
    letters.add(letter);
    List<Letter> same = letters.stream().filter(each -> each.to().equals(letter.to())).toList();
    if (same.size() > LETTERS_MAX) {
      letters.remove(same.get(0));
    }
    save();
  }

  private void save() {
    file.write(letters.stream().map(Letter::document).toList());
  }

  /**
   * Sends what waits and can leave now.
   *
   * @param isOver whether the trouble is over for which an action of a rule wrote a notice
   */
  public void deliver(Predicate<String> isOver) {
    Map<Destination, List<Letter>> byPlace = new LinkedHashMap<>();
    synchronized (this) {
      letters.forEach(
          each -> byPlace.computeIfAbsent(each.to(), to -> new ArrayList<>()).add(each));
    }
    byPlace.forEach((to, all) -> deliver(outlet(to), all, isOver));
  }

  private void deliver(Outlet outlet, List<Letter> all, Predicate<String> isOver) {
    Instant now = clock.instant();
    boolean old = all.get(0).notice().time().isBefore(now.minus(LONG));
    if (all.size() > 1 && (old || all.size() > SINGLY_MAX)) {
      List<Notice> notices = all.stream().map(Letter::notice).toList();
      if (outlet.isReady() && accepts(outlet, times.summary(notices, now))) {
        remove(all);
      }
      return;
    }
    for (Letter letter : all) {
      if (!outlet.isReady() || !accepts(outlet, late(letter, isOver, now))) {
        return;
      }
      remove(List.of(letter));
    }
  }

  private Notice late(Letter letter, Predicate<String> isOver, Instant now) {
    Notice notice = letter.notice();
    boolean over = !letter.action().isEmpty() && isOver.test(letter.action());
    return notice.time().isAfter(now.minus(SOON)) && !over ? notice : times.late(notice, over, now);
  }

  private synchronized void remove(List<Letter> sent) {
    // Two notices may be equal.
    Set<Letter> gone = Collections.newSetFromMap(new IdentityHashMap<>());
    gone.addAll(sent);
    letters.removeIf(gone::contains);
    save();
  }

  /** Finds out whether notices to everybody can leave this machine. */
  public void look() {
    everywhere().forEach(outlet -> outlet.look(deadline()));
  }

  /**
   * Returns since when notices to everybody can leave; empty if they cannot, or if it is unknown.
   */
  public OptionalLong openSinceNanos() {
    return everywhere().stream()
        .map(Outlet::openNanos)
        .filter(OptionalLong::isPresent)
        .mapToLong(OptionalLong::getAsLong)
        .min();
  }

  /** Whether a notice would probably be accepted now. */
  public boolean isHeard() {
    return everywhere().stream()
        .anyMatch(outlet -> outlet.openNanos().isPresent() && !outlet.refuses());
  }

  /** Whether notices to everybody may leave now, as far as is known. */
  public boolean isReady() {
    return everywhere().stream().anyMatch(Outlet::isReady);
  }

  /**
   * Sends a notice to each destination at once and returns the answers.
   *
   * @return a row for each destination: {@code to}, {@code accepted} and {@code answer}
   */
  public List<Map<String, Object>> test(Notice notice) {
    // Together, because each may take until the deadline.
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      return everywhere().stream()
          .map(outlet -> CompletableFuture.supplyAsync(() -> tested(outlet, notice), threads))
          .toList()
          .stream()
          .map(CompletableFuture::join)
          .toList();
    } finally {
      threads.shutdown();
    }
  }

  private static Map<String, Object> tested(Outlet outlet, Notice notice) {
    Row row = new Row().with("to", outlet.name());
    try {
      return row.with("accepted", true).with("answer", outlet.send(notice, deadline()));
    } catch (WayException e) {
      row.put("accepted", false);
      row.put("answer", e.getMessage());
      return row;
    }
  }

  /**
   * Returns a row for each destination: {@code to}; {@code waiting}, how many notices wait; {@code
   * fault}, why the last one was not accepted; {@code refuses}, whether that lasts until a person
   * corrects something; {@code needs_you}, whether a person should look now. Never waits for a
   * destination.
   */
  public List<Map<String, Object>> rows() {
    long incidents = everybody.isEmpty() ? 0 : unreported.unsent();
    List<Map<String, Object>> rows = new ArrayList<>();
    for (Destination to : everybody) {
      Outlet outlet = outlet(to);
      rows.add(
          new Row()
              .with("to", outlet.name())
              .with("waiting", waiting(to) + incidents)
              .with("fault", outlet.fault())
              .with("refuses", outlet.refuses())
              .with("needs_you", outlet.needsSomebody()));
    }
    return rows;
  }

  private synchronized long waiting(Destination to) {
    return letters.stream().filter(each -> each.to().equals(to)).count();
  }
}
