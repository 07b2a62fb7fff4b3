package io.echofield.swarmkit.testing;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Provides the seeds of a {@link Seeded} to JUnit. */
final class SeedProvider implements ArgumentsProvider {
  @Override
  public Stream<Arguments> provideArguments(
      ParameterDeclarations parameters, ExtensionContext context) {
    Seeded test = context.getRequiredTestMethod().getAnnotation(Seeded.class);
    return seeds(test.value(), test.count(), Sizes.isUnshortened()).mapToObj(Arguments::of);
  }

  static LongStream seeds(long[] listed, int count, boolean useAll) {
    boolean isListed = listed.length > 0;
    if (isListed == (count > 0)) {
      throw new IllegalArgumentException("@Seeded needs either seeds or a count");
    }
    long[] all = isListed ? listed : LongStream.range(0, count).toArray();
    return LongStream.of(all).limit(useAll ? all.length : Math.max(1, all.length / 4));
  }
}
