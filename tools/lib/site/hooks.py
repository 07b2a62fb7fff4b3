"""MkDocs hooks that make a site of the Markdown files as GitHub shows them.

The site has README.md, all pages in docs/, and the other pages that the index links to, each at its path in the
repository. Links to any other file lead to the repository. A warning fails the build.

The pages are rendered as CommonMark, like on GitHub. MkDocs' own parser has other rules for nested lists, for "\\|" in
tables and for "<" in code, and would garble such pages without a warning.
"""

# The linters are installed without these libraries.
# mypy: disable-error-code="import-not-found, import-untyped"

import logging
import os
import posixpath
import re
from collections import Counter
from html import escape
from itertools import pairwise
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from markdown_it import MarkdownIt
from mkdocs.structure.files import File
from mkdocs.structure.toc import get_toc
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

ROOT = Path(__file__).resolve().parents[3]
HOME = "README.md"
INDEX = "docs/README.md"
IMAGE_SUFFIXES = {".gif", ".jpg", ".png", ".svg", ".webp"}
PAGE_LINK = re.compile(r"\[([^\]]+)\]\(([^):#]+\.md)(?:#[^)]*)?\)")
HTML_LINK = re.compile(r'(<(?:a|img)\s[^>]*?\b(?:href|src)=")([^"]*)')

log = logging.getLogger("mkdocs.hooks")


def resolve(page: str, link: str) -> str:
    """Returns the path in the repository that a link on a page leads to."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(link)))


def read_index() -> dict[str, dict[str, str]]:
    """Returns the titles of the pages by path, for each section of the index. A page is listed only once."""
    sections = {}
    listed = {HOME, INDEX}
    for section in re.split(r"(?m)^## ", (ROOT / INDEX).read_text(encoding="utf-8"))[1:]:
        heading, _, text = section.partition("\n")
        titles = {}
        for title, link in PAGE_LINK.findall(text):
            path = resolve(INDEX, link)
            if path not in listed:
                listed.add(path)
                titles[path] = title[0].upper() + title[1:]
        if titles:
            sections[heading] = titles
    return sections


def on_files(files: Any, config: Any) -> None:
    """Adds the pages and images, and derives the sidebar from the index."""
    sections = read_index()
    config.nav = [{"Overview": HOME}, {"Contents": INDEX}]
    paths = {HOME}
    for heading, titles in sections.items():
        config.nav.append({heading: [{title: path} for path, title in titles.items()]})
        paths.update(path for path in titles if (ROOT / path).is_file())
    for file in (ROOT / "docs").rglob("*"):
        if file.suffix == ".md" or file.suffix in IMAGE_SUFFIXES:
            paths.add(file.relative_to(ROOT).as_posix())
    for path in sorted(paths):
        files.append(File(path, str(ROOT), config.site_dir, config.use_directory_urls))


def on_page_markdown(markdown: str, **_: Any) -> str:
    """Leaves nothing for MkDocs' own parser."""
    return ""


def on_page_content(html: str, page: Any, config: Any, files: Any) -> str:
    """Renders a page, and gives MkDocs its anchors and links to check."""
    parser = MarkdownIt("commonmark").enable(["table", "strikethrough"])
    parser.add_render_rule("fence", render_code)
    tokens = parser.parse(page.file.content_string)
    headings = add_anchors(tokens)
    page.toc = get_toc(nest(headings))
    page.present_anchor_ids = {heading["id"] for heading in headings}
    page.links_to_anchors = {}
    html = parser.renderer.render(tokens, parser.options, {})
    return HTML_LINK.sub(lambda match: match[1] + site_link(match[2], page, config, files), html)


def render_code(renderer: Any, tokens: list[Any], index: int, *_: Any) -> str:
    """Returns a fenced block in the form that the theme expects."""
    code, language = tokens[index].content, tokens[index].info.strip()
    if language == "mermaid":
        return f'<pre class="mermaid"><code>{escape(code)}</code></pre>'
    try:
        # The lexer for "console" takes a command after a prompt like "base$" for output, and dims it.
        lexer = get_lexer_by_name("text" if language == "console" else language)
    except ClassNotFound:
        lexer = get_lexer_by_name("text")
    return str(highlight(code, lexer, HtmlFormatter(wrapcode=True)))


def add_anchors(tokens: list[Any]) -> list[dict[str, Any]]:
    """Gives each heading the anchor that it has on GitHub, and returns the headings."""
    headings = []
    seen: Counter[str] = Counter()
    for token, inline in pairwise(tokens):
        if token.type == "heading_open":
            text = "".join(part.content for part in inline.children if part.type in ("text", "code_inline"))
            slug = re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")
            anchor = f"{slug}-{seen[slug]}" if seen[slug] else slug
            seen[slug] += 1
            token.attrSet("id", anchor)
            headings.append({"level": int(token.tag[1]), "id": anchor, "name": escape(text), "children": []})
    return headings


def nest(headings: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Returns the top headings, with the others as their descendants."""
    top: list[dict[str, Any]] = []
    for heading in headings:
        siblings = top
        while siblings and siblings[-1]["level"] < heading["level"]:
            siblings = siblings[-1]["children"]
        siblings.append(heading)
    return top


def site_link(link: str, page: Any, config: Any, files: Any) -> str:
    """Returns where a link leads on the site, and warns if its file does not exist."""
    url = urlsplit(link)
    if url.scheme or url.netloc:
        return link
    path = resolve(page.file.src_uri, url.path) if url.path else page.file.src_uri
    anchor = f"#{url.fragment}" if url.fragment else ""
    if file := files.get_file_from_path(path):
        if anchor:
            page.links_to_anchors.setdefault(file, {})[unquote(url.fragment)] = link
        return f"{file.url_relative_to(page.file)}{anchor}"
    if path.startswith(("../", "/")) or not (ROOT / path).exists():
        log.warning("%s links to %s, which is not in the repository", page.file.src_uri, link)
        return link
    if not config.repo_url:
        return (ROOT / path).as_uri() + anchor
    return f"{config.repo_url}/blob/{os.environ.get('GITHUB_SHA', 'HEAD')}/{quote(path)}{anchor}"
