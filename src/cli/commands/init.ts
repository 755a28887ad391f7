/** `milvusc init`: writes a commented starter program. */
import { createMachine } from "../../base/host/machine.ts";
import { lacksStartInterval } from "../../operate/cluster/docker/versions.ts";
import type { Fit } from "../application-starter.ts";
import { type Call, type Command, environmentOption, exitCodes, targetOption } from "../command.ts";
import { namedTargets } from "../compiler.ts";
import { projectName } from "../project-name.ts";
import { isForIntegrationTests, starter, starterModes } from "../starters.ts";
import { writeAll } from "../write.ts";

const fileName = "cluster.mvs";

export const init: Command = {
  name: "init",
  summary: `create a commented starter file, ${fileName}`,
  usage: [
    "[--target NAME] [--as test|production]",
    "distributed [--target NAME] [--as test|production]",
  ],
  about: [
    `Creates ${fileName} in the current folder, unless the file already exists. A \`standalone\` cluster runs ` +
      "Milvus in one process, and a `distributed` cluster runs a separate process for each role.",
    "The Compose project is named after the folder: `shop` in shop/, and `shop-milvus` in shop/milvus/. The " +
      "Milvus port is only published on 127.0.0.1. To start the cluster, run `milvusc apply`.",
    "The starter file for development includes `quick-start on`, unless you use Podman or a Docker version " +
      "before 25.",
    "If the folder already has a Compose file, Milvus joins that project, and `init` prints the lines that " +
      "you need to add to your Compose file.",
    "With --target k8s, helm or operator, the starter file deploys to Kubernetes. The namespace is also named " +
      "after the folder, such as `shop-milvus`, and the generated files go into deploy/.",
  ],
  operands: { least: 0, most: 1, choices: starterModes, what: "kind" },
  options: [
    targetOption("the output format to set up (default: compose)"),
    {
      ...environmentOption,
      summary:
        "use `production` to add authentication, generated passwords, resource sizes and replicas, or `test` " +
        "for a temporary Milvus in one container",
    },
  ],
  examples: {
    "create a standalone cluster": "milvusc init",
    "create a small distributed cluster": "milvusc init distributed",
    "create a cluster for production": "milvusc init --as production",
    "create a temporary Milvus for your tests": "milvusc init --as test",
    "start on Kubernetes, with plain manifests": "milvusc init --target k8s",
    "start with values for the Helm chart": "milvusc init --target helm",
  },
  run: writeProgram,
};

async function writeProgram(call: Call): Promise<number> {
  const { host, operands } = call;
  const path = host.paths.join(host.cwd, fileName);
  if (host.kindOf(path) !== "nothing") {
    host.writeError(`milvusc: ${fileName} already exists, and was not changed\n`);
    host.writeError("Edit it, or run `milvusc init` in an empty folder.\n");
    return exitCodes.errors;
  }
  const mode = starterModes.find((one) => one === operands[0]) ?? "standalone";
  const target = namedTargets(call).at(-1)?.name ?? "compose";
  const plain = starter(mode, target, projectName(host), call.value("as"));
  const isTemporary = isForIntegrationTests(mode, target, call.value("as"));
  const fit = target === "compose" && !isTemporary ? await fitToFolder(call, plain) : undefined;
  const project = fit?.project ?? projectName(host);
  const hasOldEngine =
    target === "compose" && lacksStartInterval(await readEngineVersion(call, project));
  const text = starter(mode, target, project, call.value("as"), fit?.place, hasOldEngine);

  writeAll(host, [{ path, before: undefined, after: text }]);
  const lines = [
    `created ${fileName}`,
    ...(await describeStarter(text, target)),
    "",
    ...(fit?.advice ?? ["Next, run `milvusc apply` to start Milvus."]),
  ];
  host.writeError(`${lines.join("\n")}\n`);
  return exitCodes.success;
}

async function describeStarter(text: string, target: string): Promise<readonly string[]> {
  const { build } = await import("../../index.ts");
  const { sizeLines } = await import("../build/next-steps.ts");
  const { outputs } = await build([{ name: fileName, text }], { targets: [target] });
  return outputs.flatMap((output) => sizeLines(output.resolved, output.target));
}

async function readEngineVersion({ host }: Call, project: string): Promise<string | undefined> {
  const searched = host.variable("PATH");
  if (!searched) return undefined;

  const { readChosenVersion } = await import("../../operate/cluster/docker/choice.ts");
  return await readChosenVersion(createMachine(searched, host.tools), project);
}

/** Returns undefined if the folder has no application. */
async function fitToFolder({ host }: Call, text: string): Promise<Fit | undefined> {
  const { findApplication, fitInto } = await import("../application-starter.ts");
  const application = findApplication(host);
  if (application === undefined) return undefined;

  const { build } = await import("../../index.ts");
  const [plain] = (await build([{ name: fileName, text }], { targets: [] })).resolved;
  return plain && fitInto(application, plain.deployment, host);
}
