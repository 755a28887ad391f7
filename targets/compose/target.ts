/** Docker Compose: writes compose.yaml, and the scripts and .env.example that go with it. */

import { toolText } from "../../src/base/text/shell.ts";
import { minimumVersions } from "../../src/compiler/catalog/minimum-versions.ts";
import { type Artifact, yamlFile } from "../../src/compiler/emit/artifact.ts";
import { allowedLines, contextLines, noticeLines } from "../../src/compiler/emit/header.ts";
import { standbyScript } from "../../src/compiler/emit/standby/script.ts";
import type { Target } from "../../src/compiler/emit/target.ts";
import { renderTemplate } from "../../src/compiler/emit/template.ts";
import { checkScriptFormOf } from "../../src/compiler/model/data-check.ts";
import type { Resolved } from "../../src/compiler/model/origins.ts";
import { formatAmount } from "../../src/compiler/model/quantity.ts";
import { isMilvus } from "../../src/compiler/model/queries.ts";
import type { Deployment, StartDependency } from "../../src/compiler/model/schema.ts";
import { sizeOf } from "../../src/compiler/model/size.ts";
import { contextOf, hasQuickStart } from "../../src/compiler/model/target-settings.ts";
import { attach } from "./attachment.ts";
import { backupLines, backupScript } from "./backup.ts";
import { composeFile } from "./compose-file.ts";
import { checkFile, scriptLines } from "./data-check.ts";
import { type Layout, layOut } from "./layout.ts";
import {
  generatedVariables,
  generationCommands,
  nextSteps,
  prerequisites,
  printUp,
  profileWords,
  requiredVariables,
} from "./next-steps.ts";
import { reachOf } from "./reach.ts";
import { listWaits } from "./service.ts";
import { summary } from "./summary.ts";
import { composeLimits } from "./support.ts";
import exampleTemplate from "./templates/env.example.ejs?raw";
import type { UserVariable } from "./text.ts";

export const compose: Target = {
  ...summary,
  ...composeLimits,
  reach: (input, _form, project) => reachOf(layOut(input.deployment), project),
  startDependencies,
  size,
  nextSteps,
  prerequisites,
  // Compose resolves `extends` to the services of the stream.
  formToRead: ({ deployment }) =>
    checkScriptFormOf(deployment) === "extends" ? "stream" : "files",
  emit: (input, form) => {
    const layout = layOut(input.deployment, form);
    const { content, extended } = composeFile(layout);
    const main: Artifact = yamlFile("compose.yaml", composeHeader(layout, content.has("configs")), [
      content,
    ]);
    return [
      main,
      ...extended,
      ...checkFile(layout),
      ...example(layout.secretVariables.used),
      ...backupScript(layout),
      ...standbyScript(input.deployment, summary.name),
    ];
  },
};

function startDependencies({ deployment }: Resolved): StartDependency[] {
  const layout = layOut(deployment);
  const shared = deployment.components.flatMap((component) =>
    listWaits(component, layout).map((wait) => ({ ...wait, component: component.name })),
  );
  return [...deployment.startDependencies, ...shared];
}

/** `.env.example`, only if there are variables that the user must set. */
function example(used: readonly UserVariable[]): Artifact[] {
  const required = used.filter(({ isNeeded, isGenerated }) => isNeeded && !isGenerated);
  const optional = used.filter(({ isNeeded }) => !isNeeded);
  if (required.length === 0) return [];
  const text = renderTemplate(exampleTemplate, { required, optional }, oneLine);
  return [
    {
      kind: "text",
      path: ".env.example",
      header: [
        "Copy these lines into .env and fill in your values. Don't commit .env to Git.",
        "Put single quotes around any value that contains $, # or spaces.",
      ],
      comment: "#",
      text: `${text.trimEnd()}\n`,
    },
  ];
}

/** Replaces control characters with spaces, so that a text cannot start a new line in `.env.example`. */
function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029]+/gu, " ");
}

function composeHeader(layout: Layout, hasConfigs: boolean): readonly string[] {
  const { deployment } = layout;
  const values = requiredVariables(layout).join(", ");
  const context = contextOf(deployment, summary.name);
  const down = [...profileWords(deployment), "down"].join(" ");
  return [
    ...contextLines(context),
    // Older versions reject inline `content` in `configs` (docs.docker.com/reference/compose-file/configs).
    ...(hasConfigs ? [`Needs Docker Compose ${minimumVersions.compose} or later.`] : []),
    ...(hasQuickStart(deployment)
      ? [
          `Needs Docker ${minimumVersions.quickStartDocker} or later. For older versions or Podman, remove ` +
            "`quick-start on` from the cluster file.",
        ]
      : []),
    ...(values === "" ? [] : [`Before the first start: set ${values} in .env (see .env.example).`]),
    ...generationLines(layout),
    ...(needsLogin(deployment)
      ? ["Before the first start: log in to your registry with `docker login`."]
      : []),
    ...secretFileLines(deployment),
    ...scriptLines(layout),
    `Start:  ${printUp(deployment)}`,
    `Stop:   ${toolText("docker", context)} compose ${down}      (keeps your data)`,
    "Manual: milvusc explain compose",
    ...backupLines(deployment),
    ...noticeLines(deployment),
    ...allowedLines(deployment),
  ];
}

function generationLines(layout: Layout): readonly string[] {
  const commands = generationCommands(generatedVariables(layout), { folder: "." });
  if (commands.length === 0) return [];
  return [
    "`milvusc apply` generates the passwords in .env. If you don't use it, run this before the first start:",
    ...commands.map((command) => `        ${command}`),
  ];
}

/** Counts the containers that keep running. Compose reserves no disk, so the line names none. */
function size({ deployment }: Resolved): string {
  const components = deployment.components.filter(({ schedule }) => schedule === undefined);
  const balancers = attach(deployment).served.length > 0 ? 1 : 0;
  const containers = sizeOf({ ...deployment, components }).containers + balancers;
  const limited = components.filter(({ requirements }) => requirements.memory.limit !== undefined);
  const { containers: count, memoryBytes } = sizeOf({ ...deployment, components: limited });
  const all = `${containers} ${containers === 1 ? "container" : "containers"}`;
  const memory = `${formatAmount(memoryBytes.limit)} of memory`;
  if (count === 0) return `${all}, with no memory limits`;
  if (count === containers) return `${all}, limited to ${memory} in total`;

  const unlimited = components.filter((component) => !limited.includes(component));
  const roles = unlimited.some(isMilvus) ? "some roles" : "Milvus";
  const rest = unlimited.every(isMilvus) && !limited.some(isMilvus) ? "Milvus" : "the others";
  const limits = [
    ...Map.groupBy(limited, (component) => (isMilvus(component) ? roles : component.group)),
  ].map(
    ([name, same]) =>
      `${name} ${formatAmount(sizeOf({ ...deployment, components: same }).memoryBytes.limit)}`,
  );
  return `${all}. Memory limits: ${limits.join(", ")}, none for ${rest}`;
}

/** Whether `docker login` is needed. Inferred from `pull-secret` in a Kubernetes target, which has the same images. */
function needsLogin({ targets }: Deployment): boolean {
  return Object.values(targets).some((block) => block.some(({ name }) => name === "pull-secret"));
}

/** The secret files, and the user who must be able to read them. Compose does not change their owner. */
function secretFileLines({ components, secrets }: Deployment): readonly string[] {
  const readers = components.filter(({ secretFiles }) => secretFiles.length > 0);
  if (readers.length === 0) return [];
  const [user] = readers.flatMap((one) => (one.user === undefined ? [] : [one.user.uid]));
  return [
    `Put these secret files in ./secrets${user === undefined ? "" : `, and make them readable by user ${user}`}.`,
    ...secrets.flatMap(({ name, purpose, keys }) => {
      const files = keys.flatMap(({ key, file }) => (file ? `${name}/${key}` : []));
      return files.length === 0 ? [] : `        ${files.join(", ")}: ${purpose}`;
    }),
  ];
}
