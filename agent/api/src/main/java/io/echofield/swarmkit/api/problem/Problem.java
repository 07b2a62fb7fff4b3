package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A problem of one or more machines. {@link Problems} creates and populates it; afterwards it is
 * not modified.
 */
public final class Problem {
  private static final List<String> STATES =
      List.of("critical", "silent", "offline", "degraded", "suspect", "down", "running");

  /**
   * Display order: problems that need attention, then acknowledged ones, then the rest; each by
   * state and age.
   */
  static final Comparator<Problem> ORDER =
      Comparator.comparingInt(Problem::rank)
          .thenComparingInt(each -> STATES.indexOf(each.state))
          .thenComparingLong(each -> each.sinceMillis);

  /**
   * A machine that has a problem.
   *
   * @param commandName the name to use in a shell command
   */
  public record Machine(Author id, String name, String commandName) {}

  public final Reason reason;
  public final List<Machine> machines;

  /**
   * The marks of this problem: each affected subject, such as a reading, with its severity, the
   * worst first. Subjects are the same on all nodes.
   */
  public final Map<String, HealthState> severityBySubject = new LinkedHashMap<>();

  private final List<Reason> details = new ArrayList<>();
  private List<Problem> parts = List.of();
  private List<Problem> included = List.of();
  private Reason advice;
  private Responsible responsible;
  private String state;
  private String blockedKind;
  private long sinceMillis;
  private Optional<Reason> acknowledgement = Optional.empty();

  /**
   * Creates a problem with the default state and advice of its reason.
   *
   * @param reason a reason whose code is a {@link ProblemKind}
   */
  Problem(Reason reason, List<Machine> machines) {
    ProblemKind code = (ProblemKind) reason.code();
    this.reason = reason;
    this.machines = List.copyOf(machines);
    this.advice = reason;
    this.responsible = code.responsible();
    this.state = code.state();
    this.blockedKind = code.blockedKind();
  }

  /**
   * Adds an affected subject, such as a reading. If none is added, the problem's code is the
   * subject.
   */
  Problem subject(String subject, HealthState level) {
    severityBySubject.put(subject, level);
    return this;
  }

  /** Sets when the problem began, by this node's clock. */
  Problem startedAt(long wallMillis) {
    sinceMillis = wallMillis;
    return this;
  }

  /** Sets the state, which selects the problem's icon. */
  Problem state(String word) {
    state = word;
    return this;
  }

  Problem blockedKind(String kind) {
    blockedKind = kind;
    return this;
  }

  Problem addDetail(Reason detail) {
    details.add(detail);
    return this;
  }

  /** Replaces the next step and the command. */
  Problem advise(Responsible actor, Reason step) {
    responsible = actor;
    advice = step;
    return this;
  }

  Problem assignTo(Responsible actor) {
    responsible = actor;
    return this;
  }

  /**
   * Marks the problem as acknowledged on the node named {@code nodeName}, which removes it from the
   * headline.
   */
  void acknowledge(Acknowledgement source, String nodeName) {
    acknowledgement =
        Optional.of(
            Phrase.KNOWN
                .reason()
                .withTime("until", source.untilMillis())
                .with("by", nodeName)
                .with("note", source.note()));
  }

  /** Merges similar problems, given the worst first, into one. */
  static Problem merge(List<Problem> similar) {
    return merge(similar, similar.getFirst().reason);
  }

  /**
   * Merges similar problems into one, with {@code reason} instead of the worst problem's reason.
   */
  static Problem merge(List<Problem> similar, Reason reason) {
    Problem worst = similar.getFirst();
    List<Machine> machines =
        similar.stream().flatMap(each -> each.machines.stream()).distinct().toList();
    // Name all machines only for a task problem: a reading has a different value on each machine.
    List<String> names = machines.stream().map(Machine::name).toList();
    Problem all =
        new Problem(worst.blockedKind.isEmpty() ? reason : reason.with("node", names), machines);
    all.parts = similar.stream().flatMap(each -> each.parts().stream()).toList();
    all.severityBySubject.putAll(worst.severityBySubject);
    all.details.addAll(worst.details);
    all.acknowledgement = worst.acknowledgement;
    return all.advise(worst.responsible, worst.advice)
        .state(worst.state)
        .blockedKind(worst.blockedKind)
        .startedAt(similar.stream().mapToLong(each -> each.sinceMillis).min().orElseThrow());
  }

  /** Returns the problems that were merged into this one, or just this problem. */
  public List<Problem> parts() {
    return parts.isEmpty() ? List.of(this) : parts;
  }

  Problem include(List<Problem> further) {
    included = further;
    return this;
  }

  /** Returns the problems of the machine's further readings, which lists show only as details. */
  public List<Problem> included() {
    return included;
  }

  private int rank() {
    if (needsAttention()) {
      return 0;
    }
    return isAcknowledged() ? 1 : 2;
  }

  public boolean isAcknowledged() {
    return acknowledgement.isPresent();
  }

  public boolean needsAttention() {
    return responsible() != Responsible.NOBODY;
  }

  public Responsible responsible() {
    return isAcknowledged() ? Responsible.NOBODY : responsible;
  }

  public String state() {
    return state;
  }

  String blockedKind() {
    return blockedKind;
  }

  /** Returns the consent that the suggested command grants, or an empty string. */
  String consent() {
    return advice.text("consent");
  }

  public boolean endsByAck() {
    return ProblemCode.endsByAck(reason.code().word());
  }

  /** Returns the main subject of this problem. */
  public String subject() {
    return severityBySubject.keySet().iterator().next();
  }

  public List<String> names() {
    return machines.stream().map(Machine::name).toList();
  }

  /** Returns an ID for this problem, which is usually but not always unique. */
  String id() {
    return reason.code().word() + "/" + machines.getFirst().commandName() + "/" + subject();
  }

  /**
   * Returns the further sentences. A detail that is a problem itself is followed by its own next
   * step.
   */
  private String explanation() {
    return join(Stream.concat(Stream.of(MessageCatalog.of(reason, "why")), detailTexts().stream()));
  }

  private List<String> detailTexts() {
    List<String> texts = new ArrayList<>();
    Set<Reason.Code> advised = new HashSet<>(Set.of(reason.code()));
    for (Reason detail : details) {
      boolean advises = detail.code() instanceof ProblemCode && advised.add(detail.code());
      texts.add(
          join(
              Stream.of(
                  MessageCatalog.of(detail), advises ? MessageCatalog.of(detail, "next") : "")));
    }
    return texts;
  }

  /** Returns the explanation with a paragraph for each problem; empty if there is only this one. */
  private Optional<List<String>> paragraphs() {
    List<String> paragraphs = new ArrayList<>(List.of(MessageCatalog.of(reason, "why")));
    List<String> texts = detailTexts();
    for (int i = 0; i < details.size(); i++) {
      if (details.get(i).code() instanceof ProblemCode) {
        paragraphs.add(texts.get(i));
      } else {
        // A cause follows its reading. All other details are about the main problem.
        int at = details.get(i).is(Phrase.READING_CAUSE) ? paragraphs.size() - 1 : 0;
        paragraphs.set(at, join(Stream.of(paragraphs.get(at), texts.get(i))));
      }
    }
    return paragraphs.size() > 1 ? Optional.of(paragraphs) : Optional.empty();
  }

  private static String join(Stream<String> sentences) {
    return sentences.filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
  }

  /** Returns this problem as an element of the JSON list {@code problems}. */
  ProblemRow row(String id, long nowMillis) {
    boolean heals =
        responsible == Responsible.NOBODY
            && ((ProblemKind) reason.code()).responsible() != Responsible.NOBODY;
    Optional<Reason> step = heals ? Optional.empty() : Optional.of(advice);
    String ack = "echofield ack " + machines.getFirst().commandName() + " " + subject();
    return new ProblemRow(
        id,
        reason.code().word(),
        subject(),
        state,
        names(),
        responsible().word(),
        Documents.knownTime(sinceMillis),
        Documents.age(sinceMillis, nowMillis),
        MessageCatalog.fields(reason),
        details.stream().map(detail -> detail.code().word()).toList(),
        MessageCatalog.of(reason),
        Documents.unlessEmpty(explanation()),
        paragraphs(),
        step.flatMap(one -> ReasonParts.part(one, "next")),
        step.flatMap(one -> ReasonParts.part(one, MessageCatalog.COMMAND)),
        step.flatMap(one -> Documents.unlessEmpty(one.text("type_on"))),
        !needsAttention(),
        Documents.unlessEmpty(blockedKind),
        needsAttention() ? Optional.of(ack) : Optional.empty(),
        acknowledgement.map(source -> MessageCatalog.fields(source).get("until").toString()),
        acknowledgement.map(MessageCatalog::of));
  }
}
