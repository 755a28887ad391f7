/** The extension in a real VS Code: code-server is VS Code in a browser. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stableVersion } from "../../../src/catalog/version.ts";
import { check } from "../../../src/index.ts";
import { findBrowser, startBrowser } from "../browser.ts";
import { isThere, lastLines, run, withOracle } from "../support.ts";

const root = join(import.meta.dirname, "../../..");

/** Long enough for a busy machine. */
const patience = { timeout: 60_000, interval: 500 };

/** Without a gallery, code-server looks for no updates of extensions. */
const env = { ...process.env, EXTENSIONS_GALLERY: "{}" };

const findEditor = () =>
  isThere("code-server") ? findBrowser() : { reason: "code-server is not installed" };

withOracle("vscode", findEditor, (command) => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-vscode-"));
  const work = join(folder, "work");
  const program = join(work, "main.mvs");
  const options = ["--extensions-dir", join(folder, "extensions")];
  options.push("--user-data-dir", join(folder, "data"));
  let server: ChildProcess;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    const built = run(process.execPath, ["scripts/vsix.mjs"], { cwd: root });
    expect(built.status, lastLines(built)).toBe(0);
    mkdirSync(work);
    writeFileSync(program, "wrong");
    const extension = ["--install-extension", join(root, built.stdout.trim())];
    const installed = run("code-server", [...options, ...extension], { env });
    expect(installed.status, lastLines(installed)).toBe(0);
    const address = await startServer();
    browser = await startBrowser(command);
    const context = await browser.newContext({ viewport: { width: 1500, height: 900 } });
    page = await context.newPage();
    page.setDefaultTimeout(60_000);
    await page.goto(`${address}?folder=${work}`);
    await page.getByRole("treeitem", { name: "main.mvs" }).dblclick();
    // The mistake is only marked once the language server has started.
    await page.locator(".squiggly-error").first().waitFor();
    await page.locator(".view-lines").first().click();
    await page.keyboard.press("Control+a");
    await page.keyboard.press("Delete");
    await page.getByRole("button", { name: "No Problems" }).waitFor();
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    // conda-forge's program is a shell script, whose child must end too.
    if (server?.pid) process.kill(-server.pid);
    rmSync(folder, { recursive: true, force: true });
  });

  /** Returns the address, which the server writes when it is ready. */
  function startServer(): Promise<string> {
    const address = ["--bind-addr", "127.0.0.1:0", "--auth", "none"];
    // Otherwise VS Code asks whether it may start extensions in this folder.
    const quiet = ["--disable-workspace-trust", "--disable-telemetry", "--disable-update-check"];
    server = spawn("code-server", [...options, ...address, ...quiet], { env, detached: true });
    return new Promise((resolve, reject) => {
      let output = "";
      server.stdout?.on("data", (data) => {
        output += data;
        const [found] = /http:\/\/127[\d.]+:\d+\//.exec(output) ?? [];
        if (found !== undefined) resolve(found);
      });
      server.once("exit", () => reject(new Error(output)));
    });
  }

  /** Replaces the program. */
  async function write(text: string): Promise<void> {
    await page.locator(".view-lines").first().click();
    await page.keyboard.press("Control+a");
    // Insert the whole text at once. Typing would briefly show problems of half-written words.
    await page.keyboard.insertText(text);
  }

  /** Chooses what VS Code suggests at the cursor. */
  async function choose(...labels: readonly string[]): Promise<void> {
    for (const label of labels) {
      const row = page.locator(".suggest-widget.visible .monaco-list-row");
      await row.filter({ has: page.getByText(label, { exact: true }) }).click();
    }
  }

  /** Saves the program, and reads it when it is written. */
  async function saved(): Promise<string> {
    await page.keyboard.press("Control+s");
    return readFileSync(program, "utf8");
  }

  test("completion alone writes a cluster for production", async () => {
    await page.locator(".view-lines").first().click();
    await page.keyboard.type("cluster a distributed <");
    const line = async (...labels: readonly string[]) => {
      await page.keyboard.press("Enter");
      await page.keyboard.press("Control+Space");
      await choose(...labels);
    };
    await line("milvus", stableVersion);
    await line("environment", "production");
    await line("storage", "etcd(3)");
    await page.keyboard.type(", ");
    await choose("pulsar(3)");
    await page.keyboard.type(", ");
    await choose("minio(6)");
    await page.keyboard.type(" ");
    await choose("{ }");
    // The list shows only its first twelve rows.
    await page.keyboard.type("sy");
    await choose("sync", "on");
    await page.keyboard.type("; cr");
    await choose("credentials", "secret", '"a-minio"');
    await page.keyboard.press("End");
    await line("workload", "{ }", "vectors", "50M");
    await page.keyboard.type("; ");
    await choose("dim", "768");
    await page.keyboard.press("End");
    await line("proxy", "x2");
    await line("mixcoord", "x2");
    await line("streamingnode", "x2");
    await line("querynode", "x7");
    await line("datanode", "x2");
    await line("authorization", "on");
    await page.keyboard.type(" ");
    await choose("{ }", "root", "secret", '"a-root"');

    await expect.poll(saved, patience).toContain('root secret "a-root"');
    const problems = await check([{ name: "main.mvs", text: await saved() }]);
    expect(problems.filter(({ severity }) => severity !== "note")).toEqual([]);
  }, 180_000);

  test("a problem is marked, and its fix can be applied", async () => {
    await write("cluster a standalone < milvus v2.6.27 >");
    await page.locator(".squiggly-error").first().waitFor();

    // The first mark may still be that of a half-written text.
    const nextProblem = async () => {
      await page.keyboard.press("F8");
      return (await page.locator(".marker-widget").allInnerTexts()).join();
    };
    await expect.poll(nextProblem, patience).toContain('the version must not start with "v"');

    // On a busy machine, the menu does not always open at the first try.
    const offersFix = async () => {
      if (await page.getByText("use 2.6.27").isVisible()) return true;
      await page.keyboard.press("Control+.");
      return false;
    };
    await expect.poll(offersFix, { ...patience, interval: 3000 }).toBe(true);
    await page.keyboard.press("Enter");
    await expect.poll(saved, patience).toBe("cluster a standalone < milvus 2.6.27 >");
  }, 180_000);

  test("the panel shows a cluster, and leads to its statements", async () => {
    await write("cluster a standalone < milvus 2.6.27; storage woodpecker, etcd, minio >");
    await page.getByText("3 components, 0 ports open").click();
    const panel = page.frameLocator("iframe.webview").frameLocator("#active-frame");
    await panel.getByText("name: a").waitFor();
    await panel.getByLabel("Format of the files").selectOption("k8s");
    await panel.getByText("kind: Kustomization").waitFor();
    await panel.locator("[data-component=etcd]").click();
    const selection = () => page.getByText(/^Ln \d+, Col/).innerText();
    await expect.poll(selection, patience).toBe("Ln 1, Col 63 (4 selected)");
  }, 180_000);
});
