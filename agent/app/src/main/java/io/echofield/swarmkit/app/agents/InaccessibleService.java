package io.echofield.swarmkit.app.agents;

/**
 * A service on this machine that the current user may not call.
 *
 * @param user the user that runs the service
 * @param group the group whose members may call the service, in addition to root
 */
public record InaccessibleService(String user, String group) {}
