/** `milvusc lsp` as editors run it: the built program, with messages on standard input and output. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  createProtocolConnection,
  type ProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver/node";
import { program } from "../support/built.ts";

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

/** Long enough for a busy machine. */
const patience = { timeout: 30_000 };

interface Published {
  readonly uri: string;
  readonly diagnostics: readonly { readonly code: string; readonly range: unknown }[];
}

describe("milvusc lsp", () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "milvusc-lsp-")));
  const uri = pathToFileURL(join(folder, "main.mvs")).href;
  const baseUri = pathToFileURL(join(folder, "base.mvs")).href;
  const textDocument = { uri };
  const published: Published[] = [];
  let server: ChildProcess;
  let connection: ProtocolConnection;
  let version = 1;

  beforeAll(async () => {
    writeFileSync(join(folder, "base.mvs"), "cluster base < milvus 2.6.27 >\n");
    server = spawn(process.execPath, [program, "lsp", "--stdio"]);
    const { stdin, stdout } = server;
    connection = createProtocolConnection(
      new StreamMessageReader(stdout as NonNullable<typeof stdout>),
      new StreamMessageWriter(stdin as NonNullable<typeof stdin>),
    );
    connection.onNotification("textDocument/publishDiagnostics", (found: Published) => {
      published.push(found);
    });
    connection.listen();
    const rootUri = pathToFileURL(folder).href;
    const answer = await ask("initialize", { processId: process.pid, rootUri, capabilities: {} });
    expect(answer).toMatchObject({ serverInfo: { name: "milvusc" } });
    await connection.sendNotification("initialized", {});
    const document = { uri, languageId: "mvs", version, text: "" };
    await connection.sendNotification("textDocument/didOpen", { textDocument: document });
  });
  afterAll(() => {
    connection.dispose();
    server.kill();
    rmSync(folder, { recursive: true, force: true });
  });

  function ask(method: string, params: object): Promise<unknown> {
    return connection.sendRequest(method, params);
  }

  /** Replaces the text, and returns the position of `‸` in it. */
  async function write(program: string) {
    version += 1;
    const text = program.replace("‸", "");
    await connection.sendNotification("textDocument/didChange", {
      textDocument: { uri, version },
      contentChanges: [{ text }],
    });
    const before = program.slice(0, Math.max(0, program.indexOf("‸"))).split("\n");
    const position = { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
    return { textDocument, position };
  }

  const range = (line: number, start: number, end: number) => ({
    start: { line, character: start },
    end: { line, character: end },
  });

  test("shows problems after a change, also those in unsaved imports", async () => {
    const shown = () => published.findLast((one) => one.uri === uri)?.diagnostics;
    await write('import "base.mvs"\ncluster a standalone extends base < tsl off >');
    const misspelt = [{ code: "unknown-statement", range: range(1, 36, 39) }];
    await vi.waitFor(() => expect(shown()).toMatchObject(misspelt), patience);
    const document = { uri: baseUri, languageId: "mvs", version: 1, text: "cluster b < >" };
    await connection.sendNotification("textDocument/didOpen", { textDocument: document });
    const missing = expect.arrayContaining([expect.objectContaining({ code: "unknown-parent" })]);
    await vi.waitFor(() => expect(shown()).toEqual(missing), patience);
    await connection.sendNotification("textDocument/didClose", { textDocument: { uri: baseUri } });
  });

  test("reads the project file, and shows a mistake in it there", async () => {
    const project = join(folder, ".milvusc.yaml");
    const shown = (at) => published.findLast((one) => one.uri === at)?.diagnostics;
    const expectAfter = async (text, inProgram, inProject) => {
      writeFileSync(project, text);
      await write("cluster a standalone < >");
      await vi.waitFor(() => {
        expect(shown(uri)).toMatchObject(inProgram);
        expect(shown(pathToFileURL(project).href)).toMatchObject(inProject);
      }, patience);
    };
    const unpinned = [{ code: "unpinned-version" }];
    await expectAfter("exlude: [a]", unpinned, [{ range: range(0, 0, 6) }]);
    await expectAfter("allow: [{ code: unpinned-version, reason: a trial }]", [], []);
    await expectAfter("", unpinned, []);
    await expectAfter("exclude: main.mvs", [], []);
    rmSync(project);
  });

  test("shows a mistake of the own values in their file", async () => {
    const own = join(folder, "own.yaml");
    writeFileSync(own, "cluster: { enabled: true }");
    await write('cluster a standalone < milvus 2.6.27; target helm { values "own.yaml" } >');
    await vi.waitFor(() => {
      const shown = published.findLast((one) => one.uri === pathToFileURL(own).href)?.diagnostics;
      expect(shown).toMatchObject([{ code: "own-value-conflict", range: range(0, 11, 18) }]);
    }, patience);
    rmSync(own);
  });

  test("hides a password in messages and hovers, and keeps it in a fix", async () => {
    await write("cluster a standalone < config { etcd.auth.password 'Canary7Q' } >");
    const actions = (await ask("textDocument/codeAction", {
      textDocument,
      range: range(0, 51, 61),
      context: { diagnostics: [] },
    })) as { edit: unknown }[];
    expect(JSON.stringify(actions[0]?.edit)).toContain('\\"Canary7Q\\"');
    expect(JSON.stringify(actions.map((action) => ({ ...action, edit: 0 })))).not.toContain(
      "Canary",
    );

    const at = await write('cluster a standalone < config { etcd.auth.pass‸word "Canary7Q" } >');
    expect(JSON.stringify(await ask("textDocument/hover", at))).toContain("(not shown)");

    await write('cluster a standalone < authorization on { root env PW "a" "Canary7Q" } >');
    const shown = () => JSON.stringify(published.findLast((one) => one.uri === uri));
    await vi.waitFor(() => expect(shown()).toContain("(not shown)"), patience);
    expect(shown()).not.toContain("Canary");
  });

  test("offers fixes", async () => {
    const { position } = await write("cluster a standalone < milvus v‸2.6.27 >");
    const asked = { start: position, end: position };
    const found = await ask("textDocument/codeAction", {
      textDocument,
      range: asked,
      context: { diagnostics: [] },
    });
    const edits = [{ range: range(0, 30, 37), newText: "2.6.27" }];
    expect(found).toMatchObject([{ isPreferred: true, edit: { changes: { [uri]: edits } } }]);
  });

  test("completes and explains", async () => {
    const completed = await ask(
      "textDocument/completion",
      await write("cluster a distributed < milvus 2.6.27; queryn‸ >"),
    );
    const textEdit = { range: range(0, 39, 45), newText: "querynode " };
    expect(completed).toMatchObject({ items: [{ label: "querynode", textEdit }] });
    const hovered = await ask(
      "textDocument/hover",
      await write("cluster a distributed < milvus 2.6.27; query‸node x2 >"),
    );
    const value = expect.stringContaining("`querynode.replicas` = `2`");
    expect(hovered).toMatchObject({ contents: { value }, range: range(0, 39, 48) });
  });

  test("finds and renames clusters in all files of the folder", async () => {
    const asked = await write('import "base.mvs"\ncluster a standalone extends ba‸se < >');
    const found = await ask("textDocument/definition", asked);
    expect(found).toEqual({ uri: baseUri, range: range(0, 8, 12) });
    const renamed = await ask("textDocument/rename", { ...asked, newName: "common" });
    expect(renamed).toEqual({
      changes: {
        [uri]: [{ range: range(1, 29, 33), newText: "common" }],
        [baseUri]: [{ range: range(0, 8, 12), newText: "common" }],
      },
    });
    await expect(ask("textDocument/rename", { ...asked, newName: "a b" })).rejects.toThrow('"a b"');
  });

  test("formats, and lists symbols", async () => {
    await write("cluster a  standalone < milvus 2.6.27 >\n");
    const options = { tabSize: 2, insertSpaces: true };
    const formatted = await ask("textDocument/formatting", { textDocument, options });
    expect(formatted).toEqual([{ range: range(0, 10, 11), newText: "" }]);
    const listed = await ask("textDocument/documentSymbol", { textDocument });
    expect(listed).toMatchObject([{ name: "a", children: [{ name: "milvus", detail: "2.6.27" }] }]);
  });

  test("colours, folds and links, and shows arguments and defaults", async () => {
    const { position } = await write(
      'import "base.mvs"\ncluster a standalone <\n  milvus ‸2.6.27\n>\n',
    );
    const whole = { start: { line: 0, character: 0 }, end: { line: 4, character: 0 } };
    const answers = {
      "textDocument/semanticTokens/full": { data: expect.arrayContaining([0, 0, 6]) },
      "textDocument/foldingRange": [{ startLine: 1, endLine: 2 }],
      "textDocument/documentLink": [{ range: range(0, 7, 17), target: baseUri }],
      "textDocument/signatureHelp": {
        signatures: [{ label: "milvus VERSION", activeParameter: 0 }],
      },
      "textDocument/inlayHint": [
        { position: { line: 1, character: 22 }, label: expect.stringMatching(/^storage etcd/) },
      ],
    };
    for (const [method, expected] of Object.entries(answers)) {
      const found = await ask(method, { textDocument, position, range: whole });
      expect(found, method).toMatchObject(expected);
    }
  });

  test("shows a cluster and its files, and leads from the picture to the statements", async () => {
    await write(
      "cluster a standalone < milvus 2.6.27 >\ncluster b standalone < milvus 2.6.27; target k8s >",
    );
    const summaries = await ask("textDocument/codeLens", { textDocument });
    const title = "3 components, 0 ports open";
    const command = { title, command: "milvusc.preview", arguments: [uri, "b"] };
    expect(summaries).toMatchObject([{}, { range: range(1, 8, 9), command }]);
    const shown = { clusters: ["a", "b"], errors: [], picture: expect.stringMatching(/^<svg /) };
    const asked = { textDocument, theme: "dark" };
    expect(await ask("milvusc/preview", asked)).toMatchObject({
      ...shown,
      ...{
        cluster: "a",
        target: "compose",
        files: [{ path: "compose.yaml" }, { path: "data-check.yaml" }],
      },
    });
    expect(await ask("milvusc/preview", { ...asked, cluster: "b" })).toMatchObject({
      ...shown,
      ...{ cluster: "b", target: "k8s" },
    });
    const component = { textDocument, cluster: "b", component: "etcd" };
    expect(await ask("milvusc/statement", component)).toEqual({ uri, range: range(1, 8, 9) });
  });

  test("finds clusters by name in all files of the folder", async () => {
    const found = await ask("workspace/symbol", { query: "bas" });
    const location = { uri: baseUri, range: range(0, 8, 12) };
    expect(found).toMatchObject([{ name: "base", location }]);
  });

  test("ends when the editor closes it", async () => {
    const ended = new Promise((resolve) => server.once("exit", resolve));
    await ask("shutdown", {});
    await connection.sendNotification("exit");
    expect(await ended).toBe(0);
  });
});
