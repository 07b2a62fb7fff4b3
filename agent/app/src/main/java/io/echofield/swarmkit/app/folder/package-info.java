/** The layout of a data folder, and what identifies it and its machine. */
package io.echofield.swarmkit.app.folder;
