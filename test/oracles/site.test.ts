/** The manual's site in a real browser, below a path as on GitHub Pages. */

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { pagePaths } from "../../scripts/manual-layout.ts";
import { fontSizes } from "../../src/advice/diagram/picture/shapes.ts";
import { knownCodes } from "../../src/review/codes.ts";
import { sampleOf } from "../generator/runs.ts";
import { listFiles } from "../support/fixture.ts";
import { findBrowser, startBrowser } from "./browser.ts";
import { lastLines, oracleFolder, run, withOracle } from "./support.ts";

const base = "/milvusc/";
const types = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
};
const screens = [
  { name: "a laptop", width: 1366, height: 768 },
  { name: "a phone", width: 390, height: 700 },
];

/** Each word with the page of its first result. */
const searches = [
  ["rollback", "operate/upgrades"],
  ["even-quorum", "rules/even-quorum"],
  ["loadBalancerSourceRanges", "deploy/external-access"],
  ["resource quota", "deploy/shared-clusters"],
  ["PVC", "operate/disks"],
  ["argocd", "deploy/gitops"],
  ["backup", "operate/backups"],
  ["backups", "operate/backups"],
  ["kubernetes", "deploy/kubernetes"],
  ["helm", "deploy/helm"],
  ["back up", "operate/backups"],
  ["restart", "operate/stopping"],
  ["scale", "operate/scaling"],
  ["increase memory", "operate/scaling"],
  ["renew certificate", "configure/tls"],
  ["unlock", "operate/teams"],
  ["change port", "operate/connecting"],
  ["exceeded-quota", "rules/exceeded-quota"],
];

withOracle("site", findBrowser, (command) => {
  const folder = oracleFolder("site");
  const fileOf = (path) =>
    join(folder, path.slice(base.length).replace(/(?<=^|\/)$/, "index.html"));
  const server = createServer(({ url }, response) => {
    const file = fileOf(url);
    if (!url.startsWith(base) || !existsSync(file)) return response.writeHead(404).end();
    response.setHeader("content-type", types[extname(file)] ?? "application/octet-stream");
    response.end(readFileSync(file));
  });
  let browser: Browser;
  let address = "";

  beforeAll(async () => {
    const env = { SITE_BASE: base };
    const built = run(process.execPath, ["scripts/site.mjs", folder], { env, timeoutSeconds: 900 });
    expect(built.status, lastLines(built)).toBe(0);
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    address = `http://127.0.0.1:${server.address().port}${base}`;
    browser = await startBrowser(command);
  }, 900_000);

  afterAll(async () => {
    await browser?.close();
    server.close();
  });

  test("it has each page, and each link leads to a file and a heading", () => {
    const files = listFiles(folder).filter((name) => name.endsWith(".html"));
    const pages = Object.values(pagePaths()).map((path) =>
      path.replace(/^docs\/(.*)md$/, "$1html"),
    );
    expect(files).toEqual(expect.arrayContaining(pages));
    const texts = new Map(
      files.map((name) => [join(folder, name), readFileSync(join(folder, name), "utf8")]),
    );
    const dead = files.flatMap((name) => {
      const links = texts.get(join(folder, name)).match(/(?<= (?:href|src)=")(?!\w+:)[^"]+/g) ?? [];
      return links.flatMap((link) => {
        const { pathname, hash } = new URL(link, address + name);
        const file = fileOf(pathname);
        const hasHeading = !hash || texts.get(file)?.includes(` id="${decodeURI(hash.slice(1))}"`);
        return pathname.startsWith(base) && existsSync(file) && hasHeading
          ? []
          : `${name}: ${link}`;
      });
    });
    expect(dead).toEqual([]);
  });

  test("the front page says what milvusc is, and each code has a page with its examples", () => {
    const textOf = (name) => readFileSync(join(folder, name), "utf8").replace(/<[^>]*>/g, "");
    expect(textOf("index.html")).toMatch(
      /Milvus vector database.*cluster prod.*npm install.*data at risk/s,
    );
    expect(textOf("examples.html")).toContain("standby-of");
    // A program can allow these refusals, but their causes are in no program.
    const refusals = ["foreign-project", "dropped-protection"];
    for (const code of knownCodes().filter((name) => !refusals.includes(name)))
      expect(textOf(`rules/${code}.html`), code).toMatch(/Wrong.*Right|Before.*After/s);
  });

  test.for([
    ["operate/lock.html", "operate/teams.html#unlock-a-cluster"],
    ["operate/", "contents.html#operate"],
    ["deploy/compose.html#selinux", "deploy/podman.html#selinux"],
    ["deploy/helm-reference.html#flux", "deploy/gitops.html#flux"],
    ["existing/changes.html#ranks", "reference/impact.html#impact-levels"],
    ["reference/compatibility.html#from-09", "changelog.html#updating-from-an-older-release"],
    ["reference/verification-reference.html#speed", "bench/index.html#speed"],
  ])(
    "the former address %s leads to %s",
    { timeout: 120_000 },
    async ([former, current], { onTestFinished }) => {
      const page = await browser.newPage();
      onTestFinished(() => page.close());

      await page.goto(address + former, { waitUntil: "commit" });
      await page.locator(`main [id="${current.split("#")[1]}"]`).waitFor();
      expect(page.url()).toBe(address + current);
    },
  );

  test("the copy button of a diff copies the text after the change", async ({ onTestFinished }) => {
    const page = await browser.newPage({ permissions: ["clipboard-read", "clipboard-write"] });
    onTestFinished(() => page.close());
    await page.goto(`${address}operate/scaling.html`, { waitUntil: "networkidle" });

    const block = page.locator(".language-diff", { hasText: "- querynode x2" }).first();
    await block.hover();
    await block.locator("button.copy").click();
    await expect
      .poll(async () => (await page.evaluate("navigator.clipboard.readText()")).trim())
      .toBe("querynode x4");
  });

  test.for(["operate/backups", "bench/index"])(
    "no tablet scrolls sideways on %s",
    async (path, { onTestFinished }) => {
      const page = await browser.newPage();
      onTestFinished(() => page.close());
      await page.goto(`${address}${path}.html`, { waitUntil: "networkidle" });
      for (const width of [768, 820, 960, 1000, 1024]) {
        await page.setViewportSize({ width, height: 1000 });
        expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
      }
    },
  );

  test("the playground has the theme that was chosen in the manual", async ({ onTestFinished }) => {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    onTestFinished(() => page.close());
    await page.goto(address, { waitUntil: "networkidle" });
    await page.getByRole("switch").first().click();
    await page.goto(`${address}playground/index.html`);
    await page.locator("#picture svg").first().waitFor();
    expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).toBe(
      "rgb(9, 12, 18)",
    );
  });

  describe.each(screens)("on $name", ({ width, height }) => {
    async function open(onTestFinished) {
      const page = await browser.newPage({ viewport: { width, height } });
      onTestFinished(() => page.close());
      page.setDefaultTimeout(60_000);
      await page.goto(address, { waitUntil: "networkidle" });
      return page;
    }

    test("the picture is readable, and follows the opening", { timeout: 120_000 }, async ({
      onTestFinished,
    }) => {
      const page = await open(onTestFinished);
      const picture = page.locator(".vp-doc img").first();
      const code = page.locator(".language-mvs code").first();
      const box = await picture.boundingBox();
      expect(box.width).toBeGreaterThanOrEqual(720);
      expect(box.y).toBeGreaterThan((await code.boundingBox()).y);

      const program = await code.innerText();
      const svg = readFileSync(fileOf(await picture.getAttribute("src")), "utf8");
      const storesIn = (text) => new Set(text.match(/etcd|minio|seaweedfs|kafka|pulsar/g));
      expect(storesIn(svg)).toEqual(storesIn(program));
    });

    // The results don't depend on the screen. One visit loads the index only once.
    test("a search leads to the right page", { timeout: 300_000 }, async ({ onTestFinished }) => {
      const page = await open(onTestFinished);
      await page.getByRole("button", { name: "Search" }).click();
      const first = page.locator(".results .result").first();
      for (const [word, path] of width === screens[0].width ? searches : searches.slice(-1)) {
        await page.getByRole("searchbox").fill("");
        await first.waitFor({ state: "detached" });
        await page.getByRole("searchbox").fill(word);
        expect
          .soft((await first.getAttribute("href")).split("#")[0], word)
          .toBe(`${base}${path}.html`);
      }

      await first.click();
      await page.waitForURL((url) => url.href !== address);
      await page.locator(`main [id="${new URL(page.url()).hash.slice(1)}"]`).waitFor();
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(
        width,
      );
    });

    test("no table is cut off", { timeout: 300_000 }, async ({ onTestFinished }) => {
      // The pages are complete without their scripts, and load faster.
      const page = await browser.newPage({ viewport: { width, height }, javaScriptEnabled: false });
      onTestFinished(() => page.close());
      const cutOff = [];
      const withTables = listFiles(folder)
        .filter((name) => name.endsWith(".html"))
        .filter((name) => readFileSync(join(folder, name), "utf8").includes("<table"));
      for (const name of await sampleOf(withTables, 4)) {
        await page.goto(address + name);
        const excess = await page.evaluate(`Math.max(...[...document.querySelectorAll("table")]
          .map((table) => table.scrollWidth - table.parentElement.clientWidth))`);
        if (excess > 1) cutOff.push(`${name}: by ${excess} px`);
      }
      expect(cutOff).toEqual([]);
    });

    test("the playground compiles, and leads back to the manual", { timeout: 120_000 }, async ({
      onTestFinished,
    }) => {
      const page = await open(onTestFinished);
      const menu = page.getByRole("button", { name: "mobile navigation" });
      if (await menu.isVisible()) await menu.click();
      await page
        .getByRole("link", { name: "Playground" })
        .filter({ visible: true })
        .first()
        .click();
      await page.locator("#text", { hasText: "services:" }).waitFor();
      const scale = await page.evaluate(`document.querySelector("#picture svg").getScreenCTM().a`);
      expect(fontSizes.small * scale).toBeGreaterThanOrEqual(11);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);

      await page.getByRole("link", { name: "Manual" }).click();
      await page.locator("main").getByRole("link", { name: "Manual" }).click();
      await page.locator("main").getByRole("link", { name: "Commands" }).click();
      await expect.poll(() => page.title(), { timeout: 60_000 }).toBe("Commands | milvusc");
    });
  });
});
