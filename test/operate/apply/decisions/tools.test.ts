/** How kubectl and Helm are called beside a login helper, kuberc and the user's repositories. */
import { expect, test } from "vitest";
import { createMachine } from "../../../../src/base/host/machine.ts";
import { findChart } from "../../../../src/operate/apply/helm/chart.ts";
import { viewObjects } from "../../../../src/operate/apply/kubernetes/installed-side.ts";
import { parseErrors } from "../../../../src/operate/cluster/kubernetes/dry-run.ts";
import { openNamespace } from "../../../../src/operate/cluster/kubernetes/namespace.ts";
import { Tools } from "../../../../src/operate/cluster/tools.ts";
import { emit } from "./objects.ts";

const noNamespace = 'Error from server (NotFound): namespaces "shop" not found';
const parse = (...lines) => parseErrors(["kubectl"], { status: 1, errors: lines.join("\n") });

/** `answer` returns the output of a call, or undefined if it fails. */
function environmentWith(answer) {
  const calls = [];
  const run = async (_, words, { isInteractive }) => {
    calls.push({ words, isInteractive });
    const output = answer(words);
    return { status: Number(output === undefined), output: output ?? "", errors: "" };
  };
  return { calls, user: { interruption: {} }, machine: { run, temporaryFolder: () => "/run" } };
}

test.each(["WARNING: a newer release", "The token expires soon.", 'time="0" level=warning'])(
  "`%s` is no error of kubectl",
  (line) => {
    expect(parse(line, noNamespace).map(({ cause }) => cause)).toEqual(["no-namespace"]);
    expect(() => parse(line)).toThrow();
    expect(() => parse(line, noNamespace, "Unable to connect to the server: EOF")).toThrow();
  },
);

test("no tool reads kuberc", async () => {
  const words = ["-c", "echo $KUBERC"];
  const { output } = await createMachine(process.env.PATH).run("sh", words, {
    seconds: 60,
    bytes: 100,
  });
  expect(output).toBe("off\n");
});

test.each([
  [{ exec: {} }, 1],
  [{ token: "REDACTED" }, 0],
])("the user %j gets the terminal %i times", async (user, count) => {
  const contexts = [{ name: "lab", context: { user: "ada" } }];
  const environment = environmentWith(() =>
    JSON.stringify({ contexts, users: [{ name: "ada", user }] }),
  );
  await openNamespace(viewObjects(await emit()), { ...environment, context: "lab" });
  expect(environment.calls.filter(({ isInteractive }) => isInteractive)).toHaveLength(count);
});

test("the lock and trial pods get the program's labels, and none that selects", async () => {
  const view = viewObjects(
    await emit("", { block: "label object all team search; label pod all tier db" }),
  );
  const namespace = await openNamespace(
    view,
    environmentWith(() => "{}"),
  );
  const labels = ["ConfigMap", "Pod"].map(
    (kind) => namespace.withLabels({ kind, metadata: {} }).metadata.labels,
  );
  expect(labels).toEqual([{ team: "search" }, { team: "search", tier: "db" }]);
});

test.each([
  ["milvus/milvus", 1],
  ["--repo", 2],
])("the chart is pulled once, with %s", async (word, count) => {
  const environment = environmentWith((words) => (words.includes(word) ? "" : undefined));
  const tools = new Tools(environment);
  const layout = { deployment: { registries: [] }, chart: { version: "5.0.19" } };
  await findChart(tools, layout);

  expect(await findChart(tools, layout)).toEqual({
    file: "/run/milvus-5.0.19.tgz",
    source: expect.arrayContaining([word]),
  });
  expect(environment.calls).toHaveLength(count);
});
