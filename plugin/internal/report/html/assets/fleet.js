(() => {
  "use strict";
  const data = JSON.parse(document.getElementById("data").textContent);
  const body = document.getElementById("rows"), status = document.getElementById("status"), more = document.getElementById("more");
  const find = document.getElementById("find"), issues = document.getElementById("issues"), form = document.getElementById("filters");
  const step = 100;
  let hits = [], shown = 0;

  const fill = (text, names) => text.replace(/[\ue000-\ue0ff]/g, c => names[c.charCodeAt(0) - 0xe000]);
  const make = (tag, text, name) => {
    const e = document.createElement(tag);
    if (text) e.textContent = text;
    if (name) e.className = name;
    return e;
  };
  // What a text has in backticks is code. Nothing of it is parsed as HTML.
  const prose = (tag, text) => {
    const e = make(tag);
    text.split(/`([^`\n]+)`/).forEach((part, i) => e.append(i % 2 ? make("code", part) : part));
    return e;
  };
  for (const p of data.pools) {
    p.words = [p.n[1] + "/" + p.n[0], p.n[2], p.k, p.x, p.h, p.u, p.s, p.r, p.i, p.w, p.p, p.v].join("\n").toLowerCase();
  }

  const story = p => {
    const out = make("div", "", "story");
    if (!p.d) out.append(prose("p", "This page has details of the worst pools only. For this one, run `kubectl rollout-pin explain -n " + p.n[1] + " " + p.n[0] + "`."));
    (p.d || []).forEach((block, i) => {
      const lines = data.blocks[block].map(t => fill(data.texts[t], p.n));
      if (i > 0 && lines.length > 1 && !lines[0].startsWith(" ")) out.append(make("h3", lines.shift()));
      // Columns of the text page mean nothing in a proportional font.
      out.append(prose("p", lines.join("\n").replace(/(\S) {2,}(?=\S)/g, "$1 \u00b7 ")));
    });
    return out;
  };
  const toggle = (button, row, p) => {
    const open = button.getAttribute("aria-expanded") !== "true";
    button.setAttribute("aria-expanded", open);
    if (!open) return row.nextSibling.remove();
    const cell = make("td");
    cell.colSpan = 7;
    cell.append(story(p));
    const detail = make("tr", "", "detail");
    detail.append(cell);
    row.after(detail);
  };
  const add = p => {
    const row = make("tr"), head = make("th"), button = make("button"), health = make("td"), worst = make("td", p.i, p.c && "ink-" + p.c), phase = make("td", p.s, "wide");
    row.dataset.health = p.h;
    head.scope = "row";
    button.type = "button";
    button.setAttribute("aria-expanded", "false");
    button.append(make("span", (p.x ? p.x + " " : "") + p.n[1] + "/", "ns"), p.n[0]);
    button.addEventListener("click", () => toggle(button, row, p));
    head.append(button);
    health.append(make("span", p.h, "badge tone-" + p.t));
    if (p.i !== "-") worst.append(make("small", p.w));
    phase.append(make("small", p.r));
    row.append(head, health, prose("td", p.u), worst, phase, make("td", p.n[2], "wide"), make("td", p.v, "wide"));
    body.append(row);
    return button;
  };
  const grow = () => {
    const first = hits.slice(shown, shown + step).map(add)[0];
    shown = Math.min(shown + step, hits.length);
    more.hidden = shown === hits.length;
    more.textContent = "Show " + Math.min(step, hits.length - shown) + " more";
    status.textContent = hits.length.toLocaleString("en") + " of " + data.pools.length.toLocaleString("en") + " pools, " + shown.toLocaleString("en") + " shown";
    return first;
  };

  // The heat strip has a square for each pool, those of a cluster side by side. Its words
  // say the same to those who do not see it, and the table has every pool.
  const heat = document.getElementById("heat"), words = document.getElementById("heat-text"), at = document.getElementById("heat-at");
  const tones = [["alert", "stuck or degraded"], ["move", "changing or waiting"], ["gone", "unknown or being deleted"], ["rest", "healthy"]];
  const key = p => [p.x || "", p.n[1], p.n[2], p.n[0]].join("\n");
  const strip = data.pools.map(p => [key(p), p]).sort((a, b) => a[0] < b[0] ? -1 : 1).map(pair => pair[1]);
  const width = 1152, size = Math.max(2, Math.min(18, Math.floor(Math.sqrt(width * 160 / Math.max(strip.length, 1))))), columns = Math.floor(width / size);
  heat.setAttribute("viewBox", "0 0 " + columns * size + " " + Math.ceil(strip.length / columns) * size);
  const draw = () => {
    const found = new Set(hits), paths = {}, counts = {};
    strip.forEach((p, i) => {
      const tone = p.t, name = "tone-" + tone + (found.has(p) ? "" : " off"), side = size - (size > 4 ? 1 : 0);
      if (found.has(p)) counts[tone] = (counts[tone] || 0) + 1;
      (paths[name] = paths[name] || []).push("M" + i % columns * size + " " + Math.floor(i / columns) * size + "h" + side + "v" + side + "h-" + side + "z");
    });
    heat.replaceChildren(...Object.entries(paths).map(([name, squares]) => {
      const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
      path.setAttribute("class", name);
      path.setAttribute("d", squares.join(""));
      return path;
    }));
    const parts = tones.filter(t => counts[t[0]]).map(t => counts[t[0]].toLocaleString("en") + " " + t[1]);
    words.textContent = "Every pool by cluster: " + (parts.join(", ") || "none is found") + ".";
  };
  const under = event => {
    const box = heat.getBoundingClientRect(), scale = columns * size / box.width;
    return strip[Math.floor((event.clientY - box.top) * scale / size) * columns + Math.floor((event.clientX - box.left) * scale / size)];
  };
  heat.addEventListener("pointermove", e => {
    const p = under(e);
    at.textContent = p ? p.n[1] + "/" + p.n[0] + " (" + p.n[2] + "): " + p.h : "";
  });
  heat.addEventListener("click", e => {
    const p = under(e);
    if (!p) return;
    find.value = p.n[1] + "/" + p.n[0] + " " + p.n[2];
    filter();
  });

  const filter = () => {
    const words = find.value.toLowerCase().split(/\s+/).filter(Boolean);
    const health = form.querySelector("input[name=only]:checked").value;
    hits = data.pools.filter(p => (!health || p.h === health) && (!issues.checked || p.c) && words.every(w => p.words.includes(w)));
    shown = 0;
    body.replaceChildren();
    grow();
    draw();
  };
  form.addEventListener("input", filter);
  form.addEventListener("submit", e => e.preventDefault());
  more.addEventListener("click", () => grow().focus());
  find.value = decodeURIComponent(location.hash.slice(1));
  filter();
})();
