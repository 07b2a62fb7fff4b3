package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads the YAML of a configuration: one document, no tags, no key twice, at most {@value
 * #ALIASES_MAX} aliases, {@value #DEPTH_MAX} levels and {@value #KEYS_MAX} keys in a section.
 *
 * <p>Works on the parser's events, so nothing is built before it passed these limits. The caller
 * must limit the length of the text.
 */
public final class YamlReader {
  static final int ALIASES_MAX = 16;
  static final int DEPTH_MAX = 12;

  /**
   * Maximum number of keys in one mapping, because the advice for an unknown key compares it with
   * all others.
   */
  private static final int KEYS_MAX = 256;

  private static final Set<String> NULLS = Set.of("", "~", "null");

  /**
   * Non-breaking spaces where YAML needs ordinary ones, which look the same: at the beginning of a
   * line, after punctuation, and before a colon or the end.
   */
  private static final Pattern NON_BREAKING_SPACES =
      Pattern.compile("(?m)(?:^|(?<=[:,{\\[-]))[ \u00A0]+|(?<![ \u00A0])[ \u00A0]++(?=:|$|#)");

  /** Matches a line's indentation, including a list item's hyphen. */
  private static final Pattern INDENT = Pattern.compile("\\s*+(?:-\\s++)?");

  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#");

  private static final Pattern TYPOGRAPHIC_QUOTE =
      Pattern.compile("[" + PathText.TYPOGRAPHIC_QUOTES + "]+");

  /**
   * Matches an unquoted cron expression that starts with an asterisk or an at sign, both of which
   * YAML reserves.
   */
  private static final Pattern BARE_CRON = Pattern.compile("\\bcron: +[*@]");

  private final String file;
  private final Faults faults;
  private final Iterator<Event> events;
  private final Map<String, Yaml> nodeByAnchor = new HashMap<>();
  private int aliasCount;

  private YamlReader(String file, Iterator<Event> events, Faults faults) {
    this.file = file;
    this.events = events;
    this.faults = faults;
  }

  /**
   * Parses a file into a mapping, which has no keys if the file is empty. Returns empty if the
   * whole file is unusable. Reports all errors, and omits the parts that have recoverable ones.
   */
  public static Optional<Yaml.Mapping> read(String file, String text, Faults faults) {
    LoadSettings settings = LoadSettings.builder().setLabel(file).setParseComments(false).build();
    try {
      String plain =
          NON_BREAKING_SPACES.matcher(text).replaceAll(run -> " ".repeat(run.group().length()));
      List<String> lines = plain.lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        faults.scanLine(file, i + 1, COMMENT.split(lines.get(i), 2)[0]);
      }
      Iterator<Event> events = new Parse(settings).parseString(plain).iterator();
      return new YamlReader(file, events, faults).document();
    } catch (MarkedYamlEngineException e) {
      Origin position =
          e.getProblemMark().map(mark -> origin(file, mark)).orElse(Origin.file(file));
      if (text.lines()
          .skip(Math.max(0, position.line() - 1))
          .limit(1)
          .anyMatch(BARE_CRON.asPredicate())) {
        faults.add(
            position, "invalid YAML; put the cron line in quotes, like cron: \"*/5 * * * *\"");
      } else if (!reportMissingSpaces(position, text.lines().toList(), faults)) {
        faults.add(
            position,
            "invalid YAML: " + oneLine(e.getProblem()) + "; check indentation and quotes");
      }
    } catch (YamlEngineException e) {
      faults.add(Origin.file(file), "invalid YAML: " + oneLine(e.getMessage()) + "; remove it");
    } catch (LimitExceededException e) {
      faults.add(e.position, e.getMessage());
    }
    return Optional.empty();
  }

  /**
   * Reports lines that lack a space after the colon. The parser only fails on a later line.
   *
   * @return false if no such line is next to the parser's error
   */
  private static boolean reportMissingSpaces(
      Origin errorOrigin, List<String> lines, Faults faults) {
    boolean reported = false;
    for (int line = Math.min(errorOrigin.line(), lines.size()); line > 0; line--) {
      String text = lines.get(line - 1);
      Matcher indent = INDENT.matcher(text);
      int begin = indent.lookingAt() ? indent.end() : 0;
      String content = COMMENT.split(text.substring(begin), 2)[0].stripTrailing();
      Optional<KeyAdvice.MissingSpace> missingSpace = KeyAdvice.findMissingSpace(content);
      if (missingSpace.isPresent()) {
        Origin position = Origin.file(errorOrigin.source(), line, begin + 1);
        faults.add(
            position, Wording.quote(content) + " has no value; " + missingSpace.get().advice());
        reported = true;
      } else if (!content.isEmpty() && line != errorOrigin.line()) {
        break;
      }
    }
    return reported;
  }

  private Optional<Yaml.Mapping> document() throws LimitExceededException {
    Yaml content = null;
    while (events.hasNext()) {
      Event event = events.next();
      if (event instanceof NodeEvent node) {
        if (content != null) {
          faults.add(originOf(event), "multiple YAML documents are not supported; merge them");
          return Optional.empty();
        }
        content = node(node, 1);
      }
    }
    if (content == null || content instanceof Yaml.Nothing) {
      return Optional.of(new Yaml.Mapping(Origin.file(file), false, List.of()));
    }
    if (content instanceof Yaml.Mapping mapping) {
      return Optional.of(mapping);
    }
    faults.add(content.at(), "must be a mapping, not " + KeyAdvice.describeNonMapping(content));
    return Optional.empty();
  }

  private Yaml node(NodeEvent event, int depth) throws LimitExceededException {
    if (depth > DEPTH_MAX) {
      throw new LimitExceededException(
          originOf(event), "more than " + DEPTH_MAX + " levels; reduce the nesting");
    }
    if (event instanceof AliasEvent alias) {
      return alias(alias);
    }
    Yaml node =
        event instanceof ScalarEvent scalar
            ? scalar(scalar)
            : collection((CollectionStartEvent) event, depth);
    event.getAnchor().ifPresent(anchor -> nodeByAnchor.put(anchor.getValue(), node));
    return node;
  }

  private Yaml alias(AliasEvent alias) throws LimitExceededException {
    aliasCount++;
    if (aliasCount > ALIASES_MAX) {
      throw new LimitExceededException(
          originOf(alias), "more than " + ALIASES_MAX + " aliases; write the values out");
    }
    String name = alias.getAlias().getValue();
    Yaml target = nodeByAnchor.get(name);
    if (target == null) {
      faults.add(
          originOf(alias), "no anchor " + Wording.quote(name) + " before this alias; write it out");
      return new Yaml.Nothing(originOf(alias));
    }
    return target;
  }

  private Yaml scalar(ScalarEvent event) {
    refuseTag(event, event.getTag());
    String text = event.getValue();
    if (!event.isPlain()) {
      return new Yaml.Scalar(originOf(event), text);
    } else if (TYPOGRAPHIC_QUOTE.matcher(text).lookingAt()) {
      faults.addCause(
          originOf(event),
          Wording.quote(text)
              + " begins with a typographic quote, which YAML does not treat as a quote;"
              + " write a straight one");
    }
    return NULLS.contains(text)
        ? new Yaml.Nothing(originOf(event))
        : new Yaml.Scalar(originOf(event), text);
  }

  private Yaml collection(CollectionStartEvent start, int depth) throws LimitExceededException {
    refuseTag(start, start.getTag());
    return start.getEventId() == Event.ID.SequenceStart
        ? items(start, depth)
        : mapping(start, depth);
  }

  private Yaml items(Event start, int depth) throws LimitExceededException {
    List<Yaml> items = new ArrayList<>();
    Event event = events.next();
    while (event instanceof NodeEvent item) {
      items.add(node(item, depth + 1));
      event = events.next();
    }
    return new Yaml.Items(originOf(start), items);
  }

  private Yaml mapping(CollectionStartEvent start, int depth) throws LimitExceededException {
    List<Yaml.Entry> entries = new ArrayList<>();
    Map<String, Origin> seen = new HashMap<>();
    Event event = events.next();
    while (event instanceof NodeEvent keyEvent) {
      Yaml key = node(keyEvent, depth + 1);
      Origin position = originOf(keyEvent);
      if (entries.size() == KEYS_MAX) {
        throw new LimitExceededException(
            position, "more than " + KEYS_MAX + " keys in one section; remove some");
      }
      Yaml value = node((NodeEvent) events.next(), depth + 1);
      Optional<KeyAdvice.MissingSpace> missingSpace = findMissingSpace(keyEvent, value);
      if (missingSpace.isPresent()) {
        faults.add(position, key.describe() + " has no value; " + missingSpace.get().advice());
        key = new Yaml.Scalar(position, missingSpace.get().key());
        value = new Yaml.Scalar(position, missingSpace.get().value());
      }
      if (key instanceof Yaml.Scalar name) {
        Origin first = seen.putIfAbsent(name.text(), position);
        if (first == null) {
          entries.add(new Yaml.Entry(position, name.text(), value));
        } else {
          faults.add(
              position,
              Wording.quote(name.text())
                  + " appears twice, first in line "
                  + first.line()
                  + (value instanceof Yaml.Mapping
                      ? "; move these settings into that section"
                      : "; remove one"));
        }
      } else {
        faults.add(
            position, "a key must be a word, not " + key.describe() + "; write `key: value`");
      }
      event = events.next();
    }
    return new Yaml.Mapping(originOf(start), start.isFlow(), entries);
  }

  /** Detects a key without a value that is really {@code key:value} with a missing space. */
  private static Optional<KeyAdvice.MissingSpace> findMissingSpace(Event key, Yaml value) {
    return value instanceof Yaml.Nothing && key instanceof ScalarEvent scalar && scalar.isPlain()
        ? KeyAdvice.findMissingSpace(scalar.getValue())
        : Optional.empty();
  }

  private void refuseTag(Event event, Optional<String> tag) {
    tag.ifPresent(text ->
        faults.add(
            originOf(event), "tags like " + Wording.quote(text) + " are not supported; remove it"));
  }

  private Origin originOf(Event event) {
    return event.getStartMark().map(mark -> origin(file, mark)).orElse(Origin.file(file));
  }

  private static Origin origin(String file, Mark mark) {
    return Origin.file(file, mark.getLine() + 1, mark.getColumn() + 1);
  }

  private static String oneLine(String text) {
    return Texts.withoutControls(text.strip().replaceAll("\\s+", " "));
  }

  /** Aborts parsing when a file exceeds a structural limit, which no hand-written file reaches. */
  private static final class LimitExceededException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Origin position;

    LimitExceededException(Origin position, String message) {
      super(message);
      this.position = position;
    }
  }
}
