/** The layout of a data folder, and the identity of the folder and its machine. */
package io.echofield.swarmkit.app.folder;
