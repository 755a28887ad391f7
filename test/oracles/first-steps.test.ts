/** The commands that a first `build` points to work in their order, on an API server without nodes. No pod starts. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { starterModes } from "../../src/cli/starters.ts";
import { sampleOf } from "../generator/runs.ts";
import { listFiles } from "../support/fixture.ts";
import { findApiServer, newest } from "./api-server.ts";
import { Checkout } from "./apply/checkout.ts";
import { Server } from "./apply/server.ts";
import { run, withOracle } from "./support.ts";

const slow = { timeout: 600_000 };
const examples = join(import.meta.dirname, "../../examples");
const findServer = () => findApiServer({ ...newest, port: 16713 });

/** A command that needs a pod only looks for its object, and the chart comes from a folder. */
const preparation = `set -eo pipefail; top=$PWD
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout tls.key -out tls.crt; cp tls.crt ca.crt
cd() { builtin cd "$1"; [ -e tls.crt ] || cp "$top"/{tls.crt,tls.key,ca.crt} .; }
kubectl() {
  case $3 in
    rollout) command kubectl "$@" --watch=false ;;
    wait) command kubectl "$1" "$2" get "$4" ;;
    port-forward) command kubectl "$1" "$2" get "$4" -o 'jsonpath={..port}' | grep -w "$5" ;;
    *) command kubectl "$@" ;;
  esac
}
helm() { [ "$1" = repo ] || command helm "\${@/#milvus\\/milvus/$MILVUSC_HELM_CHART}"; }`;

withOracle("first-steps", findServer, (apiServer) => testTargets(apiServer, ["k8s", "operator"]));

withOracle(
  "helm",
  () => (process.env.MILVUSC_HELM_CHART ? findServer() : { reason: "set MILVUSC_HELM_CHART" }),
  (apiServer) => testTargets(apiServer, ["helm"]),
);

async function testTargets(apiServer, targets) {
  const server = new Server();
  beforeAll(async () => {
    apiServer.start();
    process.env.KUBECONFIG = apiServer.kubeconfig();
    // The examples name stores in a cloud, so their pods must not run.
    expect(apiServer.kubectl(["get", "nodes", "-o", "name"]).stdout).toBe("");
    await server.connect(apiServer);
  }, slow.timeout);
  afterAll(() => {
    server.close();
    apiServer.stop();
  });

  for (const target of targets) {
    const starters = starterModes.flatMap((mode) => [mode, `${mode} --as production`]);
    test.for(starters)(`init %s --target ${target}`, slow, async (words) => {
      const checkout = openCheckout();
      await checkout.milvusc("init", ...words.split(" "), "--target", target);
      follow(await checkout.milvusc("build"));
    });

    for (const [name, text] of await sampleOf(listExamples(target), 2))
      test(`examples/${name}`, slow, async () => {
        const checkout = openCheckout();
        // Two examples have the same namespace.
        const own = `namespace ${basename(name, ".mvs")}`;
        checkout.write("cluster.mvs", text.replace(/namespace milvus(?![\w-])/, own));
        for (const [, existing] of text.matchAll(/namespace (\S+) existing/g))
          apiServer.kubectl(["create", "namespace", existing]);

        follow(await checkout.milvusc("build", "--target", target, "--out", "my output"));
      });
  }
}

function listExamples(target) {
  return listFiles(examples)
    .filter((name) => name.endsWith(".mvs"))
    .map((name) => [name, readFileSync(join(examples, name), "utf8")])
    .filter(([, text]) => text.includes(`target ${target} {`));
}

function openCheckout() {
  const checkout = new Checkout();
  onTestFinished(() => checkout.remove());
  return checkout;
}

/** Returns the steps that one `Next` points to, up to those for later changes. With GitOps, they are all in `Next`. */
function stepsOf(next: string): string {
  const [, folder] = /By hand: +see (?:(.*)\/)?install-milvus\.txt/.exec(next) ?? [];
  if (!next.includes("By hand:")) return next;

  const text = readFileSync(join(folder ?? ".", "install-milvus.txt"), "utf8");
  return `Next:\ncd '${folder ?? "."}'\n${text.slice(0, text.indexOf("\nChange:"))}`;
}

/** Runs the plain commands of each cluster, and types a value for each line that a command asks for. */
function follow({ exit, errors }) {
  expect(exit, errors).toBe(0);
  const commands = errors
    .slice(errors.search(/^Next/m))
    .split(/^(?=Next)/m)
    .map(stepsOf)
    .join("\n")
    .replace(/^Next.*/gm, 'cd "$top"')
    .replace(/point Argo CD at the folder (.*) \(see .*/, "kubectl apply -k $1")
    .replace(/(?:\n +\w+=<.*>)+/g, (lines) => ` <<<'${lines.replace(/<.*>/g, "a-long-value")}'`)
    .replace(/^ *(?:[A-Z][a-z ]+: +)?/gm, "")
    .match(/^(?:cd|kubectl|helm|for) (?:.*<<<'[^']*'|.*)/gm);
  expect(commands.join("\n")).toMatch(/kubectl apply /);

  const script = [preparation, ...commands].join("\n");
  const { status, stderr } = run("bash", ["-c", script], { timeoutSeconds: 500 });
  expect(status, `${commands.join("\n")}\n${stderr}`).toBe(0);
}
