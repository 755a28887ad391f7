/** The playground in a real browser: what somebody does there who has never seen it. */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { strFromU8, unzipSync } from "fflate";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { examples } from "../../playground/examples.ts";
import { decodeLink, encodeLink } from "../../playground/link.ts";
import { build } from "../../src/index.ts";
import { findBrowser, startBrowser } from "./browser.ts";
import { lastLines, oracleFolder, run, withOracle } from "./support.ts";

const root = join(import.meta.dirname, "../..");
const types: Readonly<Record<string, string>> = { ".html": "text/html", ".css": "text/css" };

withOracle("playground", findBrowser, (command) => {
  const folder = oracleFolder("playground");
  const fileOf = (path = "/") => join(folder, path === "/" ? "index.html" : path);
  let serverPause = Promise.resolve();
  const server = createServer(async ({ url }, response) => {
    await serverPause;
    const file = fileOf(url);
    response.setHeader("content-type", types[extname(file)] ?? "text/javascript");
    // The same policy as in the page. Sent as a header, it also applies to the worker.
    response.setHeader(
      "content-security-policy",
      "default-src 'self'; style-src 'self' 'unsafe-inline'",
    );
    response.end(readFileSync(file));
  });
  let browser: Browser;
  let address: string;

  beforeAll(async () => {
    const built = run(process.execPath, ["scripts/playground.mjs", folder], { cwd: root });
    expect(built.status, lastLines(built)).toBe(0);
    await new Promise<void>((resolve) => {
      server.listen(0, "127.0.0.1", resolve);
    });
    address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    browser = await startBrowser(command);
  }, 120_000);

  afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));

  afterAll(async () => {
    await browser?.close();
    server.close();
  });

  const distributed = examples[1].text;

  async function open(url?: string): Promise<Page> {
    const context = await browser.newContext({
      permissions: ["clipboard-read", "clipboard-write"],
    });
    const page = await context.newPage();
    page.setDefaultTimeout(60_000);
    await page.goto(url ?? address + (await encodeLink({ text: distributed, target: "compose" })));
    await page.locator("#text span").first().waitFor();
    return page;
  }

  const clipboard = (page: Page) => page.evaluate("navigator.clipboard.readText()");
  const filesOf = async (text: string, target: string) =>
    (await build([{ name: "cluster.mvs", text }], { targets: [target] })).files;

  test("a mistake is marked, explained and fixed, and the file can be copied", async () => {
    const page = await open();
    await page.locator("#editor .number", { hasText: "4" }).dblclick();
    await page.keyboard.type("3");
    await page.locator(".cm-lintRange-warning", { hasText: "minio" }).waitFor();
    expect(await page.locator("#problems li").textContent()).toContain("minio will lose all data");
    await page.getByRole("button", { name: /^Fix: .*minio\(6\)/ }).click();
    await page.getByText("No problems").waitFor();
    await page.getByRole("button", { name: "Copy", exact: true }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    // Copy gives the single file that standard output has.
    const text = distributed.replace("minio(4),", "minio(6),");
    const options = { targets: ["compose"], form: "stream" } as const;
    const [file] = (await build([{ name: "cluster.mvs", text }], options)).files;
    expect(await clipboard(page)).toBe(file?.text);
  }, 120_000);

  test.each(["compose", "k8s", "helm", "operator"])(
    "for %s, Copy and Download give what build prints and writes",
    { timeout: 120_000 },
    async (target) => {
      const { text } = examples[0];
      const page = await open(address + (await encodeLink({ text, target })));
      await page.getByText("so the file works on its own").waitFor();
      await page.getByRole("button", { name: "Copy", exact: true }).click();
      const source = { name: "cluster.mvs", text };
      const { files } = await build([source], { targets: [target], form: "stream" });
      expect(files).toHaveLength(1);
      await expect.poll(() => clipboard(page)).toBe(files[0].text);

      const download = page.waitForEvent("download");
      await page.getByRole("button", { name: "Download" }).click();
      const entries = Object.entries(unzipSync(readFileSync(await (await download).path())));
      expect(
        entries.map(([path, bytes]) => ({ path: basename(path), text: strFromU8(bytes) })),
      ).toEqual(await filesOf(text, target));
    },
  );

  test("a cluster with a backup script asks for Download", async () => {
    const text = 'cluster a standalone < milvus 2.6.28; backup { to "./backups" } >';
    const page = await open(address + (await encodeLink({ text, target: "compose" })));
    expect(await page.locator("#hint").innerText()).toContain("use Download");
  }, 120_000);

  test("a cluster that is typed with its own closers comes out as typed, and indented", async () => {
    const page = await open();
    await page.locator(".cm-content").focus();
    await vi.waitFor(async () => {
      await page.keyboard.press("Control+a");
      await page.keyboard.type("cluster a standalone <\ntarget helm {\nnamespace shop\n}\n>");
      expect(await textOf(page)).toBe(
        "cluster a standalone <\n  target helm {\n    namespace shop\n  }\n>",
      );
    }, 30_000);
  }, 120_000);

  test.each([
    "minio:\n  secretKey: made-up\n",
    'cluster a standalone < storage minio { credentials "admin" "made-up" } >',
  ])("a double click copies no link to %j", { timeout: 120_000 }, async (text) => {
    const page = await open();
    await enter(page, text);
    await page.evaluate("navigator.clipboard.writeText('')");
    await page.getByRole("button", { name: "Copy link" }).dblclick();
    await page.locator("#caution").waitFor();
    expect(await clipboard(page)).toBe("");
  });

  test("a link keeps the options of an import, and its text survives a visit elsewhere", async () => {
    const shared = {
      text: "cluster:\n  enabled: false",
      target: "helm",
      facts: { release: "shop" },
    };
    const page = await open();
    await page.goto("about:blank");
    await page.goto(address + (await encodeLink(shared)));
    await page.locator("#link:enabled").waitFor();
    await page.goto("about:blank");
    await page.goto(address);
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(shared.text);
    await page.getByRole("button", { name: "Copy link" }).click();
    expect(await decodeLink(new URL(await copyLink(page)).hash)).toMatchObject(shared);
  }, 120_000);

  test("while there are errors, the last good files stay, and the keyboard fixes them", async () => {
    const page = await open();
    const before = await page.locator("#text").textContent();
    await page.locator("#editor .component", { hasText: "querynode" }).dblclick();
    await page.keyboard.type("querynod");
    await page.locator("#output.outdated").waitFor();
    expect(await page.locator("#text").textContent()).toBe(before);
    await page.keyboard.press("Escape");
    await page.keyboard.press("F8");
    await page.keyboard.press("Control+.");
    await page.locator("#output:not(.outdated)").waitFor();
    expect(await page.locator("#text").textContent()).toBe(before);
  }, 120_000);

  test("undo, completion and explanations arrive after the first view", async () => {
    const page = await open();
    const editor = page.locator(".cm-content");
    const before = await editor.textContent();
    await page.getByLabel("Example").selectOption({ index: 0 });
    await expect.poll(() => editor.textContent(), { timeout: 60_000 }).not.toBe(before);
    await editor.press("Control+z");
    expect(await editor.textContent()).toBe(before);
    const word = page.locator("#editor .component", { hasText: "querynode" });
    await word.hover();
    await page.locator(".cm-tooltip-hover").waitFor();
    await word.dblclick();
    await page.keyboard.type("quer");
    await page.getByRole("option", { name: "querynode" }).waitFor();
  }, 120_000);

  test("the dashboard and the scripts of a backup and a standby arrive when a program needs them", async () => {
    const text = `cluster east distributed < milvus 2.6.27; host "east.example.com"; backup { to "./backups" }; monitor >
cluster west distributed < milvus 2.6.27; host "west.example.com"; standby-of east >`;
    const page = await open(`${address}${await encodeLink({ text, target: "compose" })}`);
    const plan = { targets: ["compose"], cluster: "east" };
    const { files } = await build([{ name: "cluster.mvs", text }], plan);
    for (const name of ["backup.sh", "standby.py"]) {
      await page.getByLabel("File", { exact: true }).selectOption(name);
      await page.getByRole("button", { name: /^Cop(?:y|ied)$/ }).click();
      await expect.poll(() => clipboard(page)).toBe(files.find(({ path }) => path === name).text);
    }
  }, 120_000);

  test("a link opens the same program for the same target", async () => {
    const page = await open();
    await page.getByLabel("Example").selectOption({ index: 0 });
    await page.getByText("Kubernetes", { exact: true }).click();
    await page.getByLabel("File", { exact: true }).selectOption("service-etcd.yaml");
    const other = await open(await copyLink(page));
    const files = await filesOf(examples[0].text, "k8s");
    const shown = await other.getByLabel("File", { exact: true }).locator("option").allInnerTexts();
    expect(shown).toEqual(files.map(({ path }) => path));
    expect(await other.locator("#text").textContent()).toBe(files[0]?.text);
  }, 120_000);

  test("a link that is cut off says so, until the first edit", async () => {
    const link = await encodeLink({ text: distributed, target: "helm" });
    const page = await open(address + link.slice(0, -20));
    expect(await page.getByRole("alert").textContent()).toContain("This link is damaged");
    await page.locator(".cm-content").press("Enter");
    await page.getByRole("alert").waitFor({ state: "hidden" });
  }, 120_000);

  const textOf = async (page: Page) =>
    (await page.locator(".cm-line").allTextContents()).join("\n");

  async function enter(page: Page, text: string): Promise<void> {
    await page.locator(".cm-content").press("Control+a");
    await page.keyboard.insertText(text);
  }

  test.each([
    "cluster a distributed < querynode x2 { memory: 8Gi } >",
    "# a comment\ncluster a distributed < >",
    "services:\n  a: { image: b }",
  ])("a reload keeps %j", { timeout: 120_000 }, async (text) => {
    const page = await open();
    await enter(page, text);
    await page.waitForURL(address);
    await page.reload();
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(text);
  });

  test("Enter starts a new line while suggestions are shown, and Tab accepts one", async () => {
    const page = await open();
    // The editor loads its completion when it gets the focus, and doesn't complete what was typed before that.
    await vi.waitFor(async () => {
      await enter(page, "cluster a distributed <\nstorage pulsar, minio, ");
      await page.keyboard.type("etcd");
      await page.getByRole("listbox").waitFor({ timeout: 10_000 });
    }, 60_000);
    await page.keyboard.press("Enter");
    await page.keyboard.type("querynod");
    await page.getByRole("option", { name: "querynode" }).waitFor();
    // For a moment after it opens, the list ignores keys.
    await page.waitForTimeout(500);
    await page.keyboard.press("Tab");
    expect(await textOf(page)).toMatch(/, etcd\nquerynode/);
  }, 120_000);

  async function copyLink(page: Page): Promise<string> {
    await page.getByRole("button", { name: /^Copy link/ }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    return String(await clipboard(page));
  }

  async function paste(page: Page, text: string): Promise<void> {
    await page.evaluate((pasted) => navigator.clipboard.writeText(pasted), text);
    await page.locator(".cm-content").press("Control+v");
  }

  test("typing never puts the text into the address", async () => {
    const page = await open();
    await enter(page, 'cluster a standalone < storage minio { credentials "admin" "made-up" } >');
    await page.locator("#output.outdated").waitFor();
    await page.waitForTimeout(1000);
    expect(page.url()).toBe(address);
  }, 120_000);

  test("a link to a text with a password takes a second click", async () => {
    const page = await open();
    const text = 'cluster a standalone < authorization on { root "made-up-password" } >';
    await enter(page, text);
    await page.evaluate("navigator.clipboard.writeText('')");
    await page.getByRole("button", { name: "Copy link" }).click();
    expect(await page.locator("#caution").innerText()).toContain("password");
    expect(await clipboard(page)).toBe("");
    expect(await decodeLink(new URL(await copyLink(page)).hash)).toMatchObject({ text });
    expect(page.url()).toBe(address);
  }, 120_000);

  test("the visitor's text survives a visit to another page, and a link in the same tab", async () => {
    const page = await open();
    const text = "cluster mine standalone < >";
    await enter(page, text);
    await page.goto("about:blank");
    await page.goto(address);
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(text);

    const other = "cluster other standalone < >";
    await page.goto(address + (await encodeLink({ text: other, target: "compose" })));
    await page.locator(".cm-line", { hasText: other }).waitFor();
    await page.getByLabel("Example").selectOption("Your text");
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(text);
  }, 120_000);

  test("a pasted file replaces an untouched example, and selects its own target", async () => {
    const page = await open();
    const text = "cluster mine standalone < milvus 2.6.27; target helm { namespace shop } >";
    await paste(page, text);
    await page.locator("#targets input[value=helm]:checked").waitFor({ state: "attached" });
    expect(await textOf(page)).toBe(text);

    await page.getByLabel("Example").selectOption("Import Helm values");
    await page.locator(".cm-line", { hasText: "queryNode" }).waitFor();
    const values = "cluster:\n  enabled: false";
    await paste(page, values);
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(values);
  }, 120_000);

  test("a text with an error shows no old file under another target", async () => {
    const page = await open();
    await enter(page, "cluster a distributed < querynod >");
    await page.locator("#output.outdated").waitFor();
    await page.locator("#targets label", { hasText: "Helm" }).click();
    await expect.poll(() => page.locator("#text").textContent(), { timeout: 60_000 }).toBe("");
  }, 120_000);

  test("an error is in view above the warnings, and links to its page", async () => {
    const page = await open();
    await page.setViewportSize({ width: 1280, height: 800 });
    await enter(
      page,
      "cluster a distributed < storage pulsar,minio(4),etcd(2); attu; expose attu 127.0.0.1:3000; expose minio.console 127.0.0.1:3000 >",
    );
    const first = page.locator("#problems li:first-child.error");
    expect((await first.boundingBox()).y).toBeLessThan(600);
    expect(await first.getByRole("link").getAttribute("href")).toBe(
      "../rules/duplicate-host-port.html",
    );
    expect(await page.locator("#problems .warning").count()).toBeGreaterThan(0);
  }, 120_000);

  test("the menu names the visitor's own text, and brings it back after an example", async () => {
    const page = await open();
    const [menu, text] = [page.getByLabel("Example"), "cluster mine standalone < >"];
    await enter(page, text);
    expect(await menu.inputValue()).toBe("Your text");
    await menu.press("ArrowUp");
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(examples.at(-1).text);
    await page.reload();
    await menu.selectOption("Your text");
    await expect.poll(() => textOf(page), { timeout: 60_000 }).toBe(text);
  }, 120_000);

  test("a link opens the cluster that the sender had selected", async () => {
    const text =
      "cluster dev standalone < milvus 2.6.27 >\ncluster prod distributed < milvus 2.6.27 >";
    const page = await open(address + (await encodeLink({ text, target: "compose" })));
    await page.locator("#clusters").selectOption("prod");
    const other = await open(await copyLink(page));
    expect(await other.locator("#clusters").inputValue()).toBe("prod");
  }, 120_000);

  test.each(["worker.js", "main.js"])(
    "the page says so if %s does not arrive",
    { timeout: 120_000 },
    async (name) => {
      const page = await browser.newPage();
      await page.route(`**/${name}`, (route) => route.abort());
      await page.goto(address);
      await page.getByText("Check your connection").waitFor({ timeout: 60_000 });
      expect(await page.locator("#status").innerText()).not.toContain("bug");
    },
  );

  test("the picture follows the target", async () => {
    const page = await open();
    const picture = () => page.locator("#picture").textContent();
    expect(await picture()).toContain("balancer");
    await page.locator("#targets label", { hasText: "Helm" }).click();
    await expect.poll(picture, { timeout: 60_000 }).not.toContain("balancer");
  }, 120_000);

  test("a component in the picture leads to its statement", async () => {
    const page = await open();
    await page.locator("#picture [data-component=etcd]").press("Enter");
    // `waitForFunction` needs `eval` for its later attempts, which the page's policy forbids.
    await expect
      .poll(() => page.evaluate("String(getSelection())"), { timeout: 60_000 })
      .toBe("etcd(3)");
  }, 120_000);

  test("pasted YAML gets findings, a picture and a program, and a reload keeps its options", async () => {
    const page = await open();
    const yaml = `services:
  milvus:
    image: milvusdb/milvus:v2.5.27
    command: milvus run standalone
    environment: { ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local }
    ports: ["19530:19530", "9091:9091"]
    volumes: [data:/var/lib/milvus]
volumes:
  data:
`;
    await paste(page, yaml);
    await page
      .locator("#problems li", { hasText: "metrics port of" })
      .getByText("line 6")
      .waitFor();
    await page.locator("#picture [data-component=standalone]").waitFor();
    await page.locator("#text", { hasText: "--project" }).waitFor();
    await page.getByLabel("--project").fill("shop");
    await page.locator("#text", { hasText: "cluster shop standalone" }).waitFor();
    expect(page.url()).toBe(address);
    await page.reload();
    await page.locator("#text", { hasText: "cluster shop standalone" }).waitFor();
  }, 120_000);

  test("the example for Helm selects its target", async () => {
    const page = await open();
    await page.getByLabel("Example").selectOption("Helm values for a team");
    await page.locator("#text", { hasText: "pool: high-memory" }).waitFor();
    expect(await page.getByLabel("File", { exact: true }).inputValue()).toBe("values.yaml");
  }, 120_000);

  test("the example for import says that it is loading, and then shows a program", async () => {
    const page = await open();
    let resume: () => void;
    serverPause = new Promise((resolve) => {
      resume = resolve;
    });
    await page.getByLabel("Example").selectOption("Import Helm values");
    await Promise.all([
      page.getByText("Loading…").waitFor(),
      page.locator("#copy:disabled").waitFor(),
    ]).finally(resume);
    await page.getByText("Loading…").waitFor({ state: "hidden" });
    expect(await page.locator("#text").textContent()).toContain("querynode x3");
  }, 120_000);

  test("a laptop shows the file without scrolling, and the page fits on a phone", async () => {
    const page = await open();
    await page.setViewportSize({ width: 1400, height: 850 });
    const services = await page.locator("#text .setting").first().boundingBox();
    expect(services.y).toBeLessThan(700);
    await page.setViewportSize({ width: 375, height: 700 });
    // A wide picture scrolls inside its box, so that its text stays readable.
    const picture = await page.locator("#picture").boundingBox();
    expect(picture.x + picture.width).toBeLessThanOrEqual(375);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(375);
  }, 120_000);

  test("the browser loads at most 600 kB, and only from this server", async () => {
    const page = await browser.newPage();
    const urls: string[] = [];
    page.on("request", (request) => urls.push(request.url()));
    await page.goto(address);
    await page.locator("#text span").first().waitFor();
    const own = urls.filter((url) => !url.startsWith("data:"));
    expect(own.filter((url) => !url.startsWith(address))).toEqual([]);
    const files = new Set(own.map((url) => fileOf(new URL(url).pathname)));
    const sizes = [...files].map((file) => gzipSync(readFileSync(file)).length);
    expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(600_000);
  }, 120_000);
});
