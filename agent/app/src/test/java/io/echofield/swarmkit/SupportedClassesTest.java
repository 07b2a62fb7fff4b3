package io.echofield.swarmkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.call.LauncherCommands;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.app.agents.InaccessibleService;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.node.SettingsSource;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The supported classes keep every member that a compiled program may use. The members are in
 * {@code supported-classes.txt}, with those of the types in their signatures. A new member of such
 * a type stays internal until somebody adds its line by hand.
 */
class SupportedClassesTest {
  private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
  private static final Path FILE = MODULE.resolve("src/test/resources/supported-classes.txt");
  private static final String WRITE = "echofield.golden.write";
  private static final String ROOT = "io.echofield.swarmkit.";

  /** The classes that docs/library.md names. */
  private static final List<Class<?>> NAMED =
      List.of(
          Agent.class,
          AgentException.class,
          AgentFlags.class,
          SettingsLoader.class,
          SettingsResult.class,
          Settings.class,
          Surroundings.class,
          BrokerFactory.class,
          AgentCalls.class,
          ApiAnswer.class,
          SwarmPlugin.class,
          HealthCheck.class,
          RemediationHandler.class,
          Link.class,
          Action.class,
          Parameter.class,
          RiskClass.class);

  /** Members with these types are only for the agent's own packages. */
  private static final Set<Class<?>> INTERNAL =
      Set.of(
          AgentNode.class,
          NodeHost.class,
          NodeHost.Change.class,
          InaccessibleService.class,
          SettingValues.class,
          SettingsSource.class,
          LauncherCommands.class,
          TailFilter.class,
          Entry.class);

  @BeforeAll
  static void addNewMembersIfAsked() throws IOException {
    if (Boolean.getBoolean(WRITE)) {
      SortedSet<String> all = new TreeSet<>(Files.readAllLines(FILE));
      all.addAll(members());
      Files.write(FILE, all);
    }
  }

  @Test
  void everyMemberThatProgramsMayUseIsStillThere() throws IOException {
    SortedSet<String> gone = new TreeSet<>(Files.readAllLines(FILE));
    gone.removeAll(members());
    assertThat(gone)
        .as(
            "Gone or changed: compiled programs that use these members fail. Keep the old form"
                + " beside the new one. Only if no release had it, delete its line in %s.",
            FILE.getFileName())
        .isEmpty();
  }

  @Test
  void everyNewMemberIsInTheFile() throws IOException {
    SortedSet<String> added = members();
    added.removeAll(Files.readAllLines(FILE));
    assertThat(added)
        .as(
            "New: they have to stay once they are released. An abstract method breaks programs that"
                + " implement its interface; give it a default. Then add them to %s with\n"
                + "tools/check --test %s -D%s=true",
            FILE.getFileName(), getClass().getSimpleName(), WRITE)
        .isEmpty();
  }

  @Test
  void thePageNamesTheseClasses() throws IOException {
    assertThat(classesBelow("## Supported classes"))
        .containsExactlyInAnyOrderElementsOf(NAMED.stream().map(Class::getSimpleName).toList());
  }

  @Test
  void thePageNamesTheTypesThatAreNotSupported() throws IOException {
    assertThat(classesBelow("### Types that are not supported"))
        .containsAll(INTERNAL.stream().map(Class::getSimpleName).toList());
  }

  /** Returns the classes that docs/library.md names between this heading and the next. */
  private static List<String> classesBelow(String heading) throws IOException {
    String page = Files.readString(Checkout.ROOT.resolve("docs/library.md"));
    int from = page.indexOf("\n" + heading);
    String section = page.substring(from, page.indexOf("\n#", from + 1));
    return Pattern.compile("`([A-Z]\\w+)`")
        .matcher(section)
        .results()
        .map(name -> name.group(1))
        .toList();
  }

  @Test
  void aNewMemberIsPromisedOnlyIfItsClassIsNamedOrProgramsMustImplementIt() throws IOException {
    List<String> fresh = List.of("app.Agent: api.AgentCalls api()", "app.RunningAgent: long pid()");
    Set<String> listed = new HashSet<>(Files.readAllLines(FILE));
    assertThat(listed).containsAll(fresh);
    fresh.forEach(listed::remove);
    listed.removeIf(line -> line.contains(": abstract "));

    assertThat(members(listed))
        .contains(fresh.get(0))
        .doesNotContain(fresh.get(1))
        .anyMatch(line -> line.contains("LinkEvents: abstract "));
  }

  private static SortedSet<String> members() throws IOException {
    return members(new HashSet<>(Files.readAllLines(FILE)));
  }

  /**
   * One line for each promised member of the named classes and of the types in their signatures.
   */
  private static SortedSet<String> members(Set<String> listed) {
    SortedSet<String> lines = new TreeSet<>();
    Deque<Class<?>> waiting = new ArrayDeque<>(NAMED);
    Set<Class<?>> seen = new HashSet<>(INTERNAL);
    while (!waiting.isEmpty()) {
      Class<?> type = waiting.remove();
      if (seen.add(type)) {
        // A type that is not listed yet came with a promised member, which is useless without it.
        boolean whole = NAMED.contains(type.getNestHost()) || !isListed(type, listed);
        Stream.of(type.getDeclaredClasses())
            .filter(nested -> Modifier.isPublic(nested.getModifiers()))
            .filter(nested -> whole || isListed(nested, listed))
            .forEach(waiting::add);
        for (String member : signatures(type).toList()) {
          List<Class<?>> used = projectTypes(member);
          String line = shortened(type.getName() + ": " + member);
          boolean promised = whole || listed.contains(line) || line.contains(": abstract ");
          if (promised && used.stream().noneMatch(INTERNAL::contains)) {
            waiting.addAll(used);
            lines.add(line);
          }
        }
      }
    }
    return lines;
  }

  private static boolean isListed(Class<?> type, Set<String> listed) {
    return listed.contains(
        shortened(type.getName() + (type.isInterface() ? ": interface" : ": class")));
  }

  private static Stream<String> signatures(Class<?> type) {
    Stream<String> supertypes =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(above -> above != Object.class && above != Record.class)
            .map(above -> "supertype " + above.getName());
    Stream<String> fields =
        Stream.of(type.getDeclaredFields())
            .filter(SupportedClassesTest::isVisible)
            .map(field -> signature(field, field.toGenericString()));
    Stream<String> constructors =
        Stream.of(type.getDeclaredConstructors())
            .filter(SupportedClassesTest::isVisible)
            .map(Constructor::toGenericString);
    Stream<String> methods =
        Stream.of(type.getDeclaredMethods(), type.getMethods())
            .flatMap(Stream::of)
            .filter(SupportedClassesTest::isVisible)
            .map(method -> signature(method, method.toGenericString()));
    return Stream.of(
            Stream.of(type.isInterface() ? "interface" : "class"),
            supertypes,
            fields,
            constructors,
            methods)
        .flatMap(lines -> lines);
  }

  /** Whether a program may use a member, and it is none that every object has. */
  private static boolean isVisible(Member member) {
    return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
        && member.getDeclaringClass().getName().startsWith(ROOT)
        && !Set.of("equals", "hashCode", "toString").contains(member.getName());
  }

  /** Without the class that declares it: a member may move to a supertype. */
  private static String signature(Member member, String text) {
    return text.replace(
        member.getDeclaringClass().getTypeName() + "." + member.getName(), member.getName());
  }

  private static List<Class<?>> projectTypes(String signature) {
    return Pattern.compile(Pattern.quote(ROOT) + "[\\w.$]+")
        .matcher(signature)
        .results()
        .map(MatchResult::group)
        .<Class<?>>map(SupportedClassesTest::type)
        .toList();
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  private static String shortened(String line) {
    return line.replace(ROOT, "")
        .replaceAll("java\\.[a-z.]+\\.(?=[A-Z])", "")
        .replaceAll("\\b(public|final|default|synchronized) ", "")
        .replaceAll(",(?! )", ", ");
  }
}
