/** The header of compose.yaml, and the steps that are too long for it. */

import { toolText } from "../../src/base/text/shell.ts";
import { minimumVersions } from "../../src/catalog/minimum-versions.ts";
import type { Artifact, Yaml } from "../../src/compiler/artifact.ts";
import type { Form } from "../../src/compiler/target.ts";
import type { Deployment } from "../../src/ir/schema.ts";
import { contextOf, hasQuickStart } from "../../src/ir/target-settings.ts";
import {
  allowedLines,
  contextLines,
  noticeLines,
  placeOfSteps,
  startLine,
} from "../shared/header.ts";
import { backupLines } from "./backup.ts";
import type { Layout } from "./layout.ts";
import {
  generatedVariables,
  generationCommands,
  printUp,
  profileWords,
  requiredVariables,
} from "./next-steps.ts";
import { summary } from "./summary.ts";

/** `beside` are the files without which Compose can't start `content`. */
export function composeHeader(
  layout: Layout,
  form: Form,
  content: ReadonlyMap<string, Yaml>,
  beside: readonly Artifact[],
): readonly string[] {
  const { deployment } = layout;
  const context = contextOf(deployment, summary.name);
  const down = [...profileWords(deployment), "down"].join(" ");
  const needs = [
    ...(beside.length === 0
      ? []
      : [`${beside.map(({ path }) => path).join(" and ")} in this folder`]),
    // Older versions reject inline `content` in `configs` (docs.docker.com/reference/compose-file/configs).
    ...(content.has("configs") ? [`Docker Compose ${minimumVersions.compose} or later`] : []),
    ...(hasQuickStart(deployment)
      ? [
          `Docker ${minimumVersions.quickStartDocker} or later (for older versions or Podman, remove ` +
            "`quick-start on` from the cluster file)",
        ]
      : []),
  ];

  return [
    ...contextLines(context),
    ...(needs.length === 0 ? [] : [`Needs:  ${needs.join(", ")}`]),
    ...(secretLines(layout).length === 0 ? startLines(layout) : [startLine(form)]),
    `Stop:   ${toolText("docker", context)} compose ${down}      (keeps your data)`,
    ...(backupLines(deployment).length === 0
      ? []
      : [`Backup: see the steps ${placeOfSteps(form)}`]),
    ...noticeLines(deployment),
    ...allowedLines(deployment),
    "Manual: milvusc explain compose",
  ];
}

/** Returns no lines if the header says it all, as it does for a cluster without secrets and backups. */
export function byHandLines(layout: Layout): readonly string[] {
  const [secrets, backups] = [secretLines(layout), backupLines(layout.deployment)];
  if (secrets.length + backups.length === 0) return [];

  return [
    `To start cluster "${layout.deployment.name}" without \`milvusc apply\`, take these steps in the folder of ` +
      "compose.yaml:",
    "",
    ...secrets,
    ...startLines(layout),
    ...(backups.length === 0 ? [] : ["", ...backups]),
  ];
}

function startLines(layout: Layout): readonly string[] {
  const { deployment } = layout;
  const values = requiredVariables(layout).join(", ");
  return [
    ...(values === "" ? [] : [`Before: set ${values} in .env (see .env.example).`]),
    ...(needsLogin(deployment) ? ["Before: log in to your registry with `docker login`."] : []),
    `Start:  ${printUp(deployment)}`,
  ];
}

/** Whether `docker login` is needed. Inferred from `pull-secret` in a Kubernetes target, which has the same images. */
function needsLogin({ targets }: Deployment): boolean {
  return Object.values(targets).some((block) => block.some(({ name }) => name === "pull-secret"));
}

function secretLines(layout: Layout): readonly string[] {
  return [...generationLines(layout), ...secretFileLines(layout.deployment)];
}

function generationLines(layout: Layout): readonly string[] {
  const commands = generationCommands(generatedVariables(layout), { folder: "." });
  if (commands.length === 0) return [];
  return [
    "Before: generate the passwords in .env. These commands keep any that it already has:",
    ...commands.map((command) => `        ${command}`),
  ];
}

/** The secret files, and the user who must be able to read them. Compose does not change their owner. */
function secretFileLines({ components, secrets }: Deployment): readonly string[] {
  const readers = components.filter(({ secretFiles }) => secretFiles.length > 0);
  if (readers.length === 0) return [];
  const [user] = readers.flatMap((one) => (one.user === undefined ? [] : [one.user.uid]));
  const readable = user === undefined ? "" : `, and make them readable by user ${user}`;
  return [
    `Before: put these secret files in ./secrets${readable}.`,
    ...secrets.flatMap(({ name, purpose, keys }) => {
      const files = keys.flatMap(({ key, file }) => (file ? `${name}/${key}` : []));
      return files.length === 0 ? [] : `        ${files.join(", ")}: ${purpose}`;
    }),
  ];
}
