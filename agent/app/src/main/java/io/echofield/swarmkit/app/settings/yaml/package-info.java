/** Reads YAML with the position of each key and value, and advises on unknown keys. */
package io.echofield.swarmkit.app.settings.yaml;
