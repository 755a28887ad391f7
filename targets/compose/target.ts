/** Docker Compose: writes compose.yaml, and the scripts and .env.example that go with it. */

import { type Artifact, yamlFile } from "../../src/compiler/artifact.ts";
import type { Target } from "../../src/compiler/target.ts";
import { checkScriptFormOf } from "../../src/ir/data-check.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { formatAmount } from "../../src/ir/quantity.ts";
import { isMilvus } from "../../src/ir/queries.ts";
import type { StartDependency } from "../../src/ir/schema.ts";
import { sizeOf } from "../../src/ir/size.ts";
import { standbyScript } from "../shared/standby/script.ts";
import { renderTemplate } from "../shared/template.ts";
import { attach } from "./attachment.ts";
import { backupScript } from "./backup.ts";
import { composeFile } from "./compose-file.ts";
import { checkFile } from "./data-check.ts";
import { byHandLines, composeHeader } from "./header.ts";
import { layOut } from "./layout.ts";
import { nextSteps, prerequisites } from "./next-steps.ts";
import { reachOf } from "./reach.ts";
import { listWaits } from "./service.ts";
import { summary } from "./summary.ts";
import { composeLimits } from "./support.ts";
import exampleTemplate from "./templates/env.example.ejs?raw";
import type { UserVariable } from "./text.ts";

export const compose: Target = {
  ...summary,
  ...composeLimits,
  reach: (input, project) => reachOf(layOut(input.deployment), project),
  startDependencies,
  size,
  nextSteps,
  prerequisites,
  // Compose resolves `extends` and `include` to the content of the stream.
  formToRead: ({ deployment }) =>
    checkScriptFormOf(deployment) === "extends" ? "stream" : "files",
  emit: (input, form = "files") => {
    const layout = layOut(input.deployment, form);
    const { content, parts } = composeFile(layout);
    const scripts = [...parts, ...checkFile(layout)];
    const header = composeHeader(layout, form, content, scripts);
    return [
      yamlFile("compose.yaml", header, [content], { steps: byHandLines(layout) }),
      ...scripts,
      ...(form === "stream" ? [] : example(layout.secretVariables.used)),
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
