package io.echofield.swarmkit.app.node;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.OptionalBinder;
import io.echofield.swarmkit.app.BrokerFactory;
import java.util.Optional;

/** Binds the factory of the node's own broker, if the program has one. */
final class BrokerModule extends AbstractModule {
  private final Optional<BrokerFactory> brokers;

  BrokerModule(Optional<BrokerFactory> brokers) {
    this.brokers = brokers;
  }

  @Override
  protected void configure() {
    OptionalBinder<BrokerFactory> binder =
        OptionalBinder.newOptionalBinder(binder(), BrokerFactory.class);
    brokers.ifPresent(factory -> binder.setDefault().toInstance(factory));
  }
}
