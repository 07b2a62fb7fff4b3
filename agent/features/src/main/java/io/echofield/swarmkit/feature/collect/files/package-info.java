/** The format of the pieces in which files travel. */
package io.echofield.swarmkit.feature.collect.files;
