"""MkDocs hooks that make a site of pages which are written for GitHub."""

import json
import logging
import os
import posixpath
import re
from pathlib import Path

# A warning fails a strict build.
log = logging.getLogger("mkdocs.hooks")

REPOSITORY = os.environ.get("DOCS_REPOSITORY") or "https://github.com/rollout-pin/kubectl-rollout-pin"
REVISION = os.environ.get("DOCS_REVISION") or "main"

RULE_INDEX = "rules/README.md"
# Each of these pages links to all pages in the folder of the same name.
FOLDER_INDEXES = ("reference.md", "providers.md")
PARENT_LINK = re.compile(r"\]\((\.\./[^)#]*)")
INDEX_ROW = re.compile(r"\| \[(.+?)\]\(([^)#]+\.md)\)")


def on_config(config):
    config["nav"] = navigation(Path(config["docs_dir"]))
    config["mdx_configs"]["toc"]["slugify"] = github_anchor
    config["copyright"] = f'<a href="{REPOSITORY}">Source code</a>, Apache-2.0'
    return config


def navigation(docs):
    """Makes a section of each heading of the index, with the pages in the first column of its table."""
    nav = [{"Home": "README.md"}]
    section = []
    for line in (docs / "README.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            section = []
            nav.append({line.removeprefix("## "): section})
        elif row := INDEX_ROW.match(line):
            title, page = row.groups()
            if page == RULE_INDEX:
                section.append({title: rule_pages(docs)})
            elif page in FOLDER_INDEXES:
                section.append({title: folder_pages(docs, page)})
            else:
                section.append({title: page})
    return nav


def folder_pages(docs, index):
    """Lists a page such as providers.md, and the pages of its folder, which take their titles from their headings."""
    pages = sorted((docs / index.removesuffix(".md")).glob("*.md"))
    return [{"Overview": index}, *(page.relative_to(docs).as_posix() for page in pages)]


def rule_pages(docs):
    pages = [RULE_INDEX]
    for group in sorted(path for path in (docs / "rules").iterdir() if path.is_dir()):
        rules = [{page.stem: page.relative_to(docs).as_posix()} for page in sorted(group.glob("*.md"))]
        pages.append({group.name: rules})
    return pages


def github_anchor(heading, separator):
    """Gives a heading the anchor that it has on GitHub, so that one link works in both places."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)


def on_page_markdown(markdown, page, **_):
    """Sends links that leave docs/ to the repository."""
    folder = posixpath.join("docs", posixpath.dirname(page.file.src_uri))

    def resolve(link):
        path = posixpath.normpath(posixpath.join(folder, link[1]))
        if path.startswith("docs/"):
            return link[0]
        return f"]({REPOSITORY}/blob/{REVISION}/{path}"

    return PARENT_LINK.sub(resolve, markdown)


def on_page_content(html, page, **_):
    """Reports Markdown that GitHub renders and Python-Markdown does not."""
    prose = re.sub(r"<(pre|code)\b.*?</\1>|<!--.*?-->", "", html, flags=re.DOTALL)
    if leftover := re.search(r"^ *(?:[-*] |\d+\. |\|?-{3}\|).*|```.*", prose, re.MULTILINE):
        log.warning("%s: put a blank line before this list, table or block: %s", page.file.src_uri, leftover[0])
    if re.search(r"</ol>\s*(?:<!--.*?-->\s*)?<div class=\"highlight\">((?!<h\d).)*?<ol>", html, re.DOTALL):
        log.warning("%s: indent a block in a numbered list by four spaces", page.file.src_uri)
    return html


def on_post_build(config):
    """Leaves the manifests of the rules' examples out of the search, where they would match almost any word."""
    file = Path(config["site_dir"]) / "search" / "search_index.json"
    index = json.loads(file.read_text(encoding="utf-8"))
    entries = []
    for entry in index["docs"]:
        page, _, anchor = entry["location"].partition("#")
        if page.startswith("rules/") and page != "rules/":
            if anchor.startswith(("an-example", "accept-a-finding", "source")):
                continue
            entry["text"] = entry["text"].partition("An example that fails")[0]
        entries.append(entry)
    index["docs"] = entries
    file.write_text(json.dumps(index), encoding="utf-8")
