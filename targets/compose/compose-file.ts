/** Builds the Compose file. */
import { type Artifact, nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import type { Component, Deployment, Job } from "../../src/ir/schema.ts";
import { projectOf } from "../../src/ir/target-settings.ts";
import { balancer } from "./balancer.ts";
import { withDataCheck } from "./data-check.ts";
import type { Layout } from "./layout.ts";
import { extractConfigs, extractScripts, hasLongScript, withScriptsLast } from "./long-scripts.ts";
import { usesComposeSecrets } from "./mounts.ts";
import { configName } from "./names.ts";
import { networkDeclarations } from "./network.ts";
import { withLabels } from "./selinux.ts";
import { componentServices, jobService, settingsContent } from "./service.ts";
import {
  milvusSettings,
  proof,
  refusingWords,
  textBlock,
  textReference,
} from "./settings-files.ts";
import { type Fields, fieldsOf, share } from "./shared.ts";
import { renderPlace, secretDeclarations } from "./text.ts";
import { volumeDeclarations } from "./volume.ts";

interface ComposeFile {
  readonly content: ReadonlyMap<string, Yaml>;
  /** The files that it extends or includes. */
  readonly parts: readonly Artifact[];
}

export function composeFile(layout: Layout): ComposeFile {
  const { deployment } = layout;
  const front = balancer(layout);
  const all = [
    ...withJobs(deployment).flatMap((one) =>
      "done" in one ? jobService(one, layout) : componentServices(one, layout),
    ),
    ...(front === undefined ? [] : [front.service]),
  ];
  const checked = withDataCheck(all, layout);
  const arranged =
    layout.checkScript === "extends"
      ? extractScripts(checked)
      : { services: withScriptsLast(checked), files: [] };
  const hasScripts = arranged.services.some(hasLongScript);
  const { blocks, services } = share(withLabels(arranged.services, deployment), hasScripts);
  const declarations = {
    networks: section(networkDeclarations(layout)),
    volumes: section(volumeDeclarations(layout)),
    secrets: section(usesComposeSecrets(deployment) ? secretDeclarations(deployment) : undefined),
  };
  const allConfigs = configs(layout, front);
  const { kept, files: included } =
    layout.checkScript === "extends" ? extractConfigs(allConfigs) : { kept: allConfigs, files: [] };
  // Nobody reads on after the hundreds of lines of a script, or of the alert rules in `configs`.
  const sections = {
    ...(hasScripts
      ? { ...declarations, services: section(services) }
      : { services: section(services), ...declarations }),
    configs: section(nonEmpty(kept)),
  };
  const settings = milvusSettings(deployment);
  const name = renderPlace(projectOf(deployment));
  const content = new Map<string, Yaml>([
    ["name", name],
    ...included.map(({ path }): [string, Yaml] => ["include", noted([path], { flow: true })]),
    ...(settings === undefined ? [] : [textBlock(settings)]),
    ...blocks,
    ...fieldsOf(sections),
  ]);
  return { content, parts: [...arranged.files, ...included] };
}

/** Places each job before the first component that waits for it. */
function withJobs({
  jobs,
  components,
  startDependencies,
}: Deployment): readonly (Component | Job)[] {
  const all: (Component | Job)[] = [...components];
  for (const job of jobs) {
    const waiting = new Set(
      startDependencies.flatMap((one) => (one.for === job.name ? one.component : [])),
    );
    const first = all.findIndex(({ name }) => waiting.has(name));
    all.splice(first === -1 ? all.length : first, 0, job);
  }
  return all;
}

/** The top-level `configs`, with inline content. Includes Milvus' configuration file if this version reads one. */
function configs(layout: Layout, front: ReturnType<typeof balancer>): Fields {
  const { components } = layout.deployment;
  const settings = milvusSettings(layout.deployment);
  const all = new Map<string, Yaml>();
  if (settings !== undefined)
    all.set(configName(settings.path), { content: textReference(settings) });
  for (const component of components)
    for (const one of component.files ?? [])
      all.set(configName(one.path), { content: settingsContent(one, component, layout) });
  if (components.some(refusingWords)) all.set(configName(proof.path), { content: proof.text });
  if (front !== undefined) all.set(front.name, { content: textReference(front.configuration) });
  return all;
}

function section(value: Yaml): Yaml {
  return value === undefined ? undefined : noted(value, { gap: true });
}
