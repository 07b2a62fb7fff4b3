package io.echofield.swarmkit.remedy;

/**
 * The actions of this node that are known at the moment.
 *
 * @param complete false if the node may have others, for example because its plugins are not loaded
 */
public record KnownActions(ActionCatalog catalog, boolean complete) {}
