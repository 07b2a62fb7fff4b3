package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects that the IP address of a node that accepts connections has changed, and reports it to
 * {@code doctor}. The first line of the file {@code addresses} lists the addresses; the second
 * holds the time of the change and the lost address.
 */
public final class AddressWatch implements Feature {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  /**
   * How long an address change is reported. A machine that is still unreachable after this time has
   * some other problem.
   */
  private static final long REPORT_MILLIS = Duration.ofDays(7).toMillis();

  private static final Pattern CHANGE_LINE = Pattern.compile("([0-9]{1,15}) (\\S+)");

  private final FeatureContext node;
  private final Supplier<List<String>> addresses;
  private final Path file;

  private record Change(long wallMillis, String lostAddress) {}

  /**
   * Creates the feature. {@code addresses} supplies the machine's current addresses, the preferred
   * one first.
   */
  public AddressWatch(FeatureContext node, Supplier<List<String>> addresses) {
    this.node = node;
    this.addresses = addresses;
    this.file = node.dataDir().resolve("addresses");
  }

  @Override
  public void start() {
    node.schedulePeriodic(
        "addresses",
        Duration.ZERO,
        CHECK_INTERVAL,
        () -> detectChange(file, addresses.get(), System.currentTimeMillis()));
  }

  /**
   * Records the current addresses and returns the recently lost address, if any. An address that
   * disappears without a replacement is treated as an outage, not as a change.
   */
  static synchronized Optional<String> detectChange(
      Path file, List<String> current, long wallMillis) throws IOException {
    List<String> lines = KernelFiles.readAll(file).lines().toList();
    List<String> known = lines.isEmpty() ? List.of() : List.of(lines.getFirst().split(" ", -1));
    Optional<Change> earlier =
        lines.stream()
            .skip(1)
            .map(CHANGE_LINE::matcher)
            .filter(Matcher::matches)
            .map(line -> new Change(Long.parseLong(line.group(1)), line.group(2)))
            .filter(last -> wallMillis - last.wallMillis() < REPORT_MILLIS)
            .findFirst();
    if (known.containsAll(current)) {
      return earlier.map(Change::lostAddress);
    }
    Optional<Change> change =
        earlier.filter(last -> current.contains(last.lostAddress())).isPresent()
            ? Optional.empty()
            : known.stream()
                .filter(one -> !current.contains(one))
                .findFirst()
                .map(one -> new Change(wallMillis, one))
                .or(() -> earlier);
    String text =
        String.join(" ", current)
            + "\n"
            + change.map(last -> last.wallMillis() + " " + last.lostAddress() + "\n").orElse("");
    AtomicFile.write(
        file.resolveSibling("addresses.new"), file, text.getBytes(StandardCharsets.UTF_8));
    return change.map(Change::lostAddress);
  }

  @Override
  public Optional<Record> extraFields(Record answer) {
    List<String> current = answer instanceof LinkList ? addresses.get() : List.of();
    try {
      return current.isEmpty()
          ? Optional.empty()
          : detectChange(file, current, System.currentTimeMillis())
              .map(lostAddress ->
                  new AddressFields(
                      Optional.of(new AddressFields.Change(lostAddress, current.getFirst()))));
    } catch (IOException e) {
      return Optional.empty(); // The periodic check reports the error.
    }
  }
}
