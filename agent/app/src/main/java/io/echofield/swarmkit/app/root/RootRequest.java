package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.event.Job;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request from the agent to the root process: a configured action, and a value for each of its
 * parameters that tasks may set. A restart that only {@code repairs=*} allows has its service as a
 * value.
 *
 * <p>In the text form, the first line is the action's name, prefixed with {@code order} or {@code
 * parallel} for an order. Each further line is {@code parameter=value}, and the last line holds the
 * attempt.
 *
 * @param attempt the attempt under which the result is {@linkplain RootResults stored}; earlier
 *     releases send none
 */
record RootRequest(
    ActionName action,
    boolean order,
    boolean parallel,
    SortedMap<String, String> values,
    Optional<Attempt> attempt) {
  /** Maximum size of a request. */
  static final int BYTES_MAX = 16_384;

  private static final int VALUES_MAX = 32;
  private static final String ORDER = "order ";
  private static final String PARALLEL = "parallel ";

  RootRequest {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  String lane() {
    return Job.RunAction.lane(action, order, parallel);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    if (parallel) {
      text.append(PARALLEL);
    } else if (order) {
      text.append(ORDER);
    }
    text.append(action).append('\n');
    values.forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
    attempt.ifPresent(one -> text.append(one.text()).append('\n'));
    return text.toString();
  }

  /** Parses a request from untrusted text. */
  static Decoded<RootRequest> read(String text) {
    boolean parallel = text.startsWith(PARALLEL);
    boolean order = parallel || text.startsWith(ORDER);
    String rest = order ? text.substring(text.indexOf(' ') + 1) : text;
    List<String> lines = new ArrayList<>(List.of(rest.split("\n", -1)));
    if (!lines.removeLast().isEmpty()) {
      return new Decoded.Rejected<>("the request is incomplete");
    } else if (lines.isEmpty() || !ActionName.isLegal(lines.getFirst())) {
      return new Decoded.Rejected<>("the request names no action");
    }
    Optional<Attempt> attempt = Attempt.read(lines.getLast());
    if (attempt.isPresent()) {
      lines.removeLast();
    }
    if (lines.size() > VALUES_MAX + 1) {
      return new Decoded.Rejected<>("the request has more than " + VALUES_MAX + " values");
    }
    SortedMap<String, String> values = new TreeMap<>();
    for (String line : lines.subList(1, lines.size())) {
      int end = line.indexOf('=');
      boolean isNamed = end > 0 && NodeProfile.Parameter.isLegalName(line.substring(0, end));
      if (!isNamed || values.put(line.substring(0, end), line.substring(end + 1)) != null) {
        return new Decoded.Rejected<>("the request has an invalid or duplicate parameter");
      }
    }
    return new Decoded.Accepted<>(
        new RootRequest(new ActionName(lines.getFirst()), order, parallel, values, attempt));
  }
}
