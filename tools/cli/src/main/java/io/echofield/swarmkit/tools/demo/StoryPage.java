package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.ResourceText;
import io.echofield.swarmkit.tools.show.TimeText;
import java.util.List;
import java.util.Map;

/**
 * The demo as a web page: the tasks of each node, the station's data, and what happened so far. One
 * document without external files, in the style of the dashboard.
 */
final class StoryPage {
  /** The dashboard's style sheets. */
  private static final List<String> STYLES =
      List.of("/io/echofield/swarmkit/page/base.css", "/io/echofield/swarmkit/page/sizes.css");

  private static final String OWN_STYLE =
      """
      .swarm{max-width:46rem}
      .swarm li{display:grid;grid-template-columns:7rem minmax(0,1fr);gap:.4rem 1rem;padding:.8rem 0;\
      border-bottom:1px solid var(--line);align-items:center}
      .swarm p{display:flex;flex-wrap:wrap;gap:.35rem}
      .swarm i{display:grid;place-items:center;width:2.2rem;height:2.2rem;font-style:normal;\
      font-weight:650;border:2px solid var(--ok);background:var(--ok);color:var(--bg)}
      .swarm i.some{background:none;border-color:var(--act);color:var(--act)}
      .swarm i.none{background:none;border:2px dotted var(--line);color:transparent}
      .tank{display:block;width:100%;max-width:46rem;height:8rem;margin:.5rem 0;fill:var(--act);\
      border-bottom:2px dotted var(--edge);shape-rendering:crispEdges}
      .story li{display:grid;grid-template-columns:4.5rem minmax(0,1fr);gap:1rem;padding:.2rem 0}
      .story time{text-align:right;color:var(--dim)}
      """;

  /** Fetches the page twice a second and shows changes. */
  private static final String REFRESH_SCRIPT =
      """
      <script>
      setInterval(async () => {
        try {
          const page = new DOMParser().parseFromString(await (await fetch('/')).text(), 'text/html');
          const main = document.querySelector('main'), next = page.querySelector('main');
          if (main.innerHTML !== next.innerHTML) main.replaceWith(next);
          document.title = page.title;
        } catch (gone) {
          document.querySelector('#live').textContent = 'The demo has ended.';
        }
      }, 500);
      </script>
      """;

  private final Map<String, String> links;
  private final boolean live;

  /**
   * Creates an instance.
   *
   * @param links the dashboard URL of each node, by name
   * @param live whether browsers show the page while the demo runs
   */
  StoryPage(Map<String, String> links, boolean live) {
    this.links = links;
    this.live = live;
  }

  String html(DemoReport report, String cutNode) {
    List<DemoSnapshot> snapshots = report.snapshots();
    String headline = headline(report, snapshots, cutNode);
    StringBuilder page = new StringBuilder();
    page.append("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n");
    page.append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n");
    page.append("<title>").append(escapeHtml(headline)).append("</title>\n<style>\n");
    STYLES.forEach(name -> page.append(ResourceText.of(StoryPage.class, name)));
    page.append(OWN_STYLE).append("</style></head>\n<body>\n");
    page.append("<header><p><b>demo</b> <small id=\"live\">");
    page.append(live ? "as it happens" : "as it was");
    page.append("</small></p></header>\n<main><section><div><h1>").append(escapeHtml(headline));
    page.append("</h1>\n<p>Real nodes on this machine, each a separate process.</p></div>\n");
    page.append("<div><ul class=\"swarm\">\n");
    List<TaskRow> tasks = DemoSnapshot.tasksOf(snapshots);
    snapshots.forEach(snapshot -> appendNode(page, snapshot, snapshots, tasks));
    page.append("</ul>\n<p class=\"small\">A box is a task. Filled: all nodes have it. ");
    page.append("Outlined: only some have it so far.</p></div>\n");
    report.chart().ifPresent(chart -> appendData(page, report, chart, cutNode));
    page.append("<div><h2>What happened</h2>\n<ol class=\"story\">\n");
    report.story.forEach(sentence -> appendSentence(page, sentence));
    page.append("</ol></div></section></main>\n");
    page.append(live ? REFRESH_SCRIPT : "").append("</body></html>\n");
    return page.toString();
  }

  private static String headline(DemoReport report, List<DemoSnapshot> snapshots, String cutNode) {
    if (report.hasConverged() && report.convergeMillis > 0) {
      return Texts.format("All %d nodes have the same tasks again.", snapshots.size());
    } else if (snapshots.isEmpty() || report.startMillis == 0) {
      return "The nodes are starting.";
    } else if (snapshots.stream()
        .anyMatch(snapshot -> snapshot.node().equals(cutNode) && !snapshot.isLinkUp())) {
      return "%s is disconnected; the others continue.".formatted(cutNode);
    }
    return snapshots.stream()
        .filter(snapshot -> snapshot.status().state().equals("critical"))
        .findFirst()
        .map(snapshot -> snapshot.node() + " has a service that is down, and repairs it.")
        .orElse(Texts.format("%d nodes share their tasks.", snapshots.size()));
  }

  private void appendNode(
      StringBuilder page, DemoSnapshot snapshot, List<DemoSnapshot> all, List<TaskRow> tasks) {
    String name = escapeHtml(snapshot.node());
    String state = snapshot.hasAnswered() ? snapshot.status().state() : "starting";
    String shown = snapshot.hasAnswered() && !snapshot.isLinkUp() ? "offline" : state;
    page.append("<li><div><b>");
    String link = links.get(snapshot.node());
    page.append(link == null ? name : "<a href=\"" + escapeHtml(link) + "\">" + name + "</a>");
    page.append("</b><br><span class=\"s ").append(escapeHtml(shown)).append("\">");
    page.append(shown.equals("offline") ? "cut off" : escapeHtml(state)).append("</span></div><p>");
    for (int i = 0; i < tasks.size(); i++) {
      String id = tasks.get(i).id();
      String kind = "none";
      if (snapshot.hasTask(id)) {
        kind = all.stream().allMatch(other -> other.hasTask(id)) ? "all" : "some";
      }
      String title = tasks.get(i).action() + " on " + tasks.get(i).target();
      page.append(
          Texts.format("<i class=\"%s\" title=\"%s\">%d</i>", kind, escapeHtml(title), i + 1));
    }
    page.append("</p></li>\n");
  }

  private void appendData(StringBuilder page, DemoReport report, TankChart chart, String station) {
    String base = report.snapshots().getFirst().node();
    page.append("<div><h2>The tank at ").append(escapeHtml(station)).append("</h2>\n<p>");
    page.append(escapeHtml(report.describeData(base))).append("</p>\n").append(chart.svg());
    page.append("\n<p class=\"small\">Its level over time, from the CSV file on ");
    page.append(escapeHtml(base)).append('.');
    if (links.containsKey(base)) {
      page.append(" <a href=\"").append(escapeHtml(links.get(base)));
      page.append("\">That node's dashboard</a> has more under Data.");
    }
    page.append("</p></div>\n");
  }

  private static void appendSentence(StringBuilder page, DemoReport.Sentence sentence) {
    page.append("<li><time>").append(escapeHtml(TimeText.tenths(sentence.millis())));
    page.append("</time><span>").append(escapeHtml(sentence.text()));
    sentence
        .details()
        .forEach(line -> page.append("<br><code>").append(escapeHtml(line)).append("</code>"));
    page.append("</span></li>\n");
  }

  /** Escapes text for HTML. */
  static String escapeHtml(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
