package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Remembers which shared addresses have worked and which members serve their keys, even after the
 * shared list is replaced (S-6). The state is stored on disk, because a restart must not cut the
 * member off. Thread-safe.
 */
public final class KnownAddresses {
  /**
   * A file in the keys folder, with the lines {@code list NUMBER}, {@code keep URL} and {@code
   * member ID PIN...}.
   */
  public static final String FILE_NAME = "shared-links";

  private static final int FILE_BYTES_MAX = 4 << 20;

  private final SavedFile file;

  @GuardedBy("this")
  private String savedText;

  // Persistent state, guarded by this.
  private long listNumber;

  @GuardedBy("this")
  private final Set<String> keptUrls = new TreeSet<>();

  @GuardedBy("this")
  private final Map<String, List<String>> pinsByMember = new TreeMap<>();

  KnownAddresses(Path keys) {
    file = SavedFile.at(keys.resolve(FILE_NAME), FILE_BYTES_MAX);
    savedText = file.readText(text -> text).orElse("");
    for (String line : savedText.lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      if (line.matches("list [0-9]{1,9}")) {
        listNumber = Long.parseLong(words.get(1));
      } else if (line.startsWith("keep ") && SharedAddresses.isLegal(words.get(1))) {
        keptUrls.add(words.get(1));
      } else if (line.startsWith("member ")) {
        pinsByMember.put(words.get(1), words.subList(2, words.size()));
      }
    }
  }

  /**
   * Applies the address lists in the ledger, given newest first. A new empty list drops all kept
   * addresses, even if a later list has replaced it.
   */
  synchronized void applyLists(List<StoredRecord<SharedAddresses>> lists) {
    if (lists.isEmpty()) {
      return;
    }
    if (lists.stream()
        .anyMatch(list -> list.number() > listNumber && list.value().urls().isEmpty())) {
      keptUrls.clear();
    }
    listNumber = lists.getFirst().number();
  }

  /**
   * Remembers the connected addresses. Once a currently listed address works, drops those that are
   * no longer listed.
   *
   * @param connected the addresses whose link is up; the list may have arrived over one of them
   * @param working the connected addresses that reach an operator
   */
  synchronized void update(List<String> listed, List<String> connected, List<String> working) {
    keptUrls.addAll(connected);
    if (!Collections.disjoint(listed, working)) {
      keptUrls.retainAll(listed);
    }
  }

  synchronized void drop(Predicate<String> url) {
    keptUrls.removeIf(url);
  }

  synchronized List<String> keptUrls() {
    return List.copyOf(keptUrls);
  }

  /** Records the key pins of a member's servers. */
  synchronized void recordPins(Author member, List<String> pins) {
    if (!pins.isEmpty()) {
      pinsByMember.put(member.toString(), pins);
    }
  }

  synchronized List<String> pinsOf(Author member) {
    return pinsByMember.getOrDefault(member.toString(), List.of());
  }

  /**
   * Returns the removed member whose server key the link pins; empty if a current member uses that
   * key.
   */
  Optional<Member> removedOwner(StoredLink link, RosterState roster) {
    Predicate<Author> serves = member -> link.pin().filter(pinsOf(member)::contains).isPresent();
    return roster.members().stream().map(Member::author).anyMatch(serves)
        ? Optional.empty()
        : roster.revoked().keySet().stream()
            .filter(serves)
            .flatMap(member -> roster.formerMember(member).stream())
            .max(Comparator.comparing(Member::hasAuthority));
  }

  /** Writes the file if anything has changed. After a failure, the next call tries again. */
  synchronized void save() {
    StringBuilder lines = new StringBuilder(keptUrls.isEmpty() ? "" : "list " + listNumber + "\n");
    keptUrls.forEach(url -> lines.append("keep " + url + "\n"));
    pinsByMember.forEach(
        (member, pins) -> lines.append("member " + member + " " + String.join(" ", pins) + "\n"));
    String text = lines.toString();
    try {
      if (!text.equals(savedText)) {
        AtomicBoolean saved = new AtomicBoolean();
        SecondCopy.update(file.path(), () -> saved.set(file.save(text)));
        savedText = saved.get() ? text : savedText;
      }
    } catch (IOException e) {
      // An outdated copy is better than losing the new addresses.
      file.save(text);
    }
  }
}
