/** Finds and loads the jars of others. */
package io.echofield.swarmkit.app.plugins;
