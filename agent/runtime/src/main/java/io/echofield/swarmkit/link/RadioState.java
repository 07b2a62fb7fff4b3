package io.echofield.swarmkit.link;

/**
 * What a link knows of a radio that tells its settings and its load.
 *
 * @param device board and firmware
 * @param air region, preset, frequency, channel and a mark of its key: equal on all machines that
 *     can hear each other
 * @param channelIndex the radio's place for the channel
 * @param removal the command that removes the channel; empty if the link did not add it
 * @param busyPercent of the last minute in which anyone sent
 * @param sentPercent of the last hour in which the radio sent, for others too
 * @param allowedPercent of an hour in which its region lets it send
 * @param sharePercent of the channel that this node takes at present
 * @param framesPerHour whole frames that this share carries
 * @param skippedBytes log text and junk from the port, since the link was made
 * @param brokenReports messages of the radio that were cut off or damaged, since then
 */
public record RadioState(
    String device,
    String air,
    int channelIndex,
    String removal,
    double busyPercent,
    double sentPercent,
    double allowedPercent,
    double sharePercent,
    double framesPerHour,
    long skippedBytes,
    long brokenReports) {}
