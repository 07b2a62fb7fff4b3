/** Finds and loads third-party plugin jars. */
package io.echofield.swarmkit.app.plugins;
