/**
 * Training runs that determine which classes the start script puts into the JVM's class archives.
 */
package io.echofield.swarmkit.tools.training;
