package io.echofield.swarmkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The supported classes keep every member in {@code supported-classes.txt}, because compiled
 * programs use them. A new member is internal until somebody adds its line.
 */
class SupportedClassesTest {
  private static final Path FILE =
      Checkout.ROOT.resolve("agent/app/src/test/resources/supported-classes.txt");
  private static final String ROOT = "io.echofield.swarmkit.";

  /** A class of this project in a line of the file. */
  private static final Pattern TYPE =
      Pattern.compile("(?<![\\w.])(?!com\\.)[a-z][a-z.]*\\.[\\w$]+");

  /** The lines of the file, and the classes that they belong to. */
  private static List<String> listed;

  private static List<String> types;

  @BeforeAll
  static void readFile() throws IOException {
    listed = Files.readAllLines(FILE);
    types = listed.stream().map(line -> line.substring(0, line.indexOf(':'))).distinct().toList();
  }

  @Test
  void everyListedMemberIsStillThere() {
    Set<String> members = members().collect(Collectors.toSet());
    assertThat(listed.stream().filter(line -> !members.contains(line)))
        .as("Gone or changed: compiled programs that use these members fail.")
        .isEmpty();
  }

  @Test
  void everyAbstractMethodIsListed() {
    assertThat(members().filter(line -> line.contains(": abstract ") && !listed.contains(line)))
        .as("A new abstract method breaks programs that implement its type; give it a default.")
        .isEmpty();
  }

  @Test
  void listedMembersUseOnlySupportedClasses() {
    assertThat(listed.stream().flatMap(line -> TYPE.matcher(line).results()))
        .extracting(MatchResult::group)
        .contains("core.health.Reading")
        .isSubsetOf(types);
  }

  @Test
  void theTableOfTheManualHasTheseClasses() throws IOException {
    String page = Files.readString(Checkout.ROOT.resolve("docs/library.md"));
    Stream<String> named =
        Pattern.compile("(?m)^\\| `([a-z.]+)` \\|(.*)")
            .matcher(page.substring(page.indexOf("\n## Supported classes")))
            .results()
            .flatMap(row ->
                Pattern.compile("`([A-Z]\\w+)`")
                    .matcher(row.group(2))
                    .results()
                    .map(name -> row.group(1) + "." + name.group(1)));

    assertThat(named)
        .containsExactlyInAnyOrderElementsOf(
            types.stream().filter(type -> !type.contains("$")).toList());
  }

  /** Returns a line for each visible member of the listed classes. */
  private static Stream<String> members() {
    return types.stream()
        .flatMap(name -> signatures(type(name)).map(member -> name + ": " + shortened(member)));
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

  private static Class<?> type(String name) {
    try {
      return Class.forName(ROOT + name);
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
