package io.echofield.swarmkit.api.problem;

/** A problem in an answer, with commands for the user to type. */
public interface HasCommands {
  /** Returns a copy whose commands for this node have these options. */
  HasCommands withOptions(String options);
}
