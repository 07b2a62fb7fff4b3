package io.echofield.swarmkit;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.echofield.swarmkit.AgentClasses.ANNOTATIONS;
import static io.echofield.swarmkit.AgentClasses.CORE;
import static io.echofield.swarmkit.AgentClasses.MAIN;
import static io.echofield.swarmkit.AgentClasses.check;
import static io.echofield.swarmkit.AgentClasses.target;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The part of {@link ArchitectureTest} that keeps the core deterministic. */
interface DeterminismRules {
  List<JavaAccess<?>> CORE_ACCESSES =
      MAIN.stream()
          .filter(resideInAPackage(CORE))
          .flatMap(type -> type.getAccessesFromSelf().stream())
          .toList();

  /** Exactly these packages of the JDK, not what lies below them. */
  DescribedPredicate<JavaClass> JDK_OF_CORE =
      resideInAnyPackage(
              "java.lang",
              "java.lang.invoke",
              "java.lang.runtime",
              "java.math",
              "java.nio.charset",
              "java.util",
              "java.util.function",
              "java.util.random",
              "java.util.regex",
              "java.util.stream")
          .or(
              belongToAnyOf(
                  // Bytes in memory: neither reads or writes anything else.
                  java.io.ByteArrayOutputStream.class,
                  java.nio.ByteBuffer.class,
                  java.security.MessageDigest.class,
                  java.security.GeneralSecurityException.class,
                  Mac.class,
                  SecretKeySpec.class))
          .as("the white list of the JDK");

  DescribedPredicate<JavaClass> CLOCKS_CHANCE_AND_THE_MACHINE =
      belongToAnyOf(
              Thread.class,
              ThreadGroup.class,
              ThreadLocal.class,
              InheritableThreadLocal.class,
              Runtime.class,
              Process.class,
              ProcessBuilder.class,
              ProcessHandle.class,
              ClassLoader.class,
              java.util.Random.class,
              java.util.SplittableRandom.class,
              java.util.UUID.class,
              java.util.Date.class,
              java.util.Calendar.class,
              java.util.TimeZone.class,
              java.util.Timer.class,
              java.util.TimerTask.class,
              java.util.Scanner.class,
              java.util.ServiceLoader.class,
              java.util.ResourceBundle.class)
          .as("clocks, chance, threads, processes or files");

  DescribedPredicate<JavaClass> WITHOUT_ORDER =
      belongToAnyOf(
              java.util.HashMap.class,
              java.util.HashSet.class,
              java.util.Hashtable.class,
              java.util.IdentityHashMap.class,
              java.util.WeakHashMap.class)
          .and(not(belongToAnyOf(java.util.LinkedHashMap.class, java.util.LinkedHashSet.class)))
          .as("collections whose order differs from run to run");

  @Test
  default void coreUsesOnlyAWhiteListOfTheJdk() {
    check(
        classes()
            .that()
            .resideInAPackage(CORE)
            .should()
            .onlyDependOnClassesThat(
                resideInAPackage(CORE).or(JDK_OF_CORE).or(resideInAPackage(ANNOTATIONS))));
  }

  @Test
  default void coreUsesNoClocksRandomnessThreadsOrFiles() {
    check(
        noClasses()
            .that()
            .resideInAPackage(CORE)
            .should()
            .dependOnClassesThat(CLOCKS_CHANCE_AND_THE_MACHINE));
  }

  @Test
  default void coreUsesNoUnorderedCollections() {
    check(noClasses().that().resideInAPackage(CORE).should().dependOnClassesThat(WITHOUT_ORDER));
  }

  @ParameterizedTest(name = "{0}.{1}")
  @CsvSource({
    "java.lang.System, currentTimeMillis",
    "java.lang.System, nanoTime",
    "java.lang.System, identityHashCode",
    "java.lang.System, getenv",
    "java.lang.System, getProperty",
    "java.lang.System, out",
    "java.lang.System, err",
    "java.lang.System, exit",
    "java.lang.Math, random",
    "java.lang.StrictMath, random",
    "java.util.random.RandomGenerator, of",
    "java.util.random.RandomGenerator, getDefault",
    "java.util.Collections, shuffle",
    "java.util.Locale, getDefault",
    "java.nio.charset.Charset, defaultCharset",
    "java.util.Set, of",
    "java.util.Set, copyOf",
    "java.util.Map, of",
    "java.util.Map, ofEntries",
    "java.util.Map, copyOf",
    "java.util.stream.Collectors, toSet",
    "java.util.stream.Collectors, toUnmodifiableSet",
    "java.util.stream.Collectors, toMap",
    "java.util.stream.Collectors, toUnmodifiableMap",
    "java.util.stream.Collectors, toConcurrentMap",
    "java.util.stream.Collectors, groupingBy",
    "java.util.stream.Collectors, groupingByConcurrent",
    "java.util.Collection, parallelStream",
    "java.util.stream.BaseStream, parallel"
  })
  default void coreNeverUsesForbiddenMembers(String owner, String member) {
    // An ArchRule would describe every access of the core in words, for each of these members.
    assertThat(CORE_ACCESSES).isNotEmpty().noneMatch(target(owner, member));
  }
}
