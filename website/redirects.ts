/**
 * Keeps the addresses of earlier releases working. For each former address, redirects.json has the file of the
 * repository that now has the text, by anchor. The anchor "" stands for a page that is gone.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sitePath } from "../scripts/manual-layout.ts";
import redirects from "./redirects.json" with { type: "json" };

type Targets = Readonly<Record<string, string>>;

/** Adds the redirects to a built site. They are scripts, because a server never sees the anchor. */
export function writeRedirects(folder: string, base: string): void {
  for (const [page, files] of Object.entries<Targets>(redirects)) {
    const targets = Object.fromEntries(
      Object.entries(files).map(([anchor, file]) => [anchor, base + addressOf(file)]),
    );

    const path = join(folder, `${page}.html`);
    const html = existsSync(path) ? readFileSync(path, "utf8") : movedPage(targets[""] ?? base);
    const script = `<script>(${redirect})(${JSON.stringify(targets)})</script>`;
    writeFileSync(path, html.replace("</head>", `${script}</head>`));
  }
}

function addressOf(file: string): string {
  return sitePath(file).replace("README.md", "index.md").replace(".md", ".html");
}

function movedPage(address: string): string {
  const head = '<head><meta name="robots" content="noindex"><title>Moved</title></head>';
  return `<!DOCTYPE html>${head}<a href="${address}">This page has moved.</a>\n`;
}

/** Runs in the browser, so it can use nothing from outside. An anchor without an entry has kept its name. */
function redirect(targets: Targets): void {
  const successor = targets[""]?.replace(/#.*/, "");
  const target = targets[location.hash.slice(1)] ?? (successor && successor + location.hash);
  if (target) location.replace(target);
}
