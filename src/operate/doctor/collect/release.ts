/** Asks Helm for the state and the values of a release. */

import type { YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { helmCommands } from "../../cluster/commands.ts";
import { history, isReleaseAbsent, withoutNullValues } from "../../cluster/helm/history.ts";
import { type Release, valueDifferences } from "../../cluster/observations/release.ts";
import { skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../cluster/output.ts";
import { type ReadSession, timeOf } from "../../cluster/session.ts";

/** To Helm, this revision is the latest. */
const latestRevision = 0;

/** `view` is that of the values. Undefined if Helm tells nothing: the session's gaps then say why. */
export async function observeRelease(
  session: ReadSession,
  name: string,
  view: View | undefined,
): Promise<Release | undefined> {
  const ended = await session.run(helmCommands.history, [name]);
  if (ended.status !== 0) {
    // Argo CD installs a chart without a release.
    const isAbsent = isReleaseAbsent(ended);
    session.note(
      subject("helm-release", { name }),
      isAbsent ? { ...ended, errors: "Helm has no release with that name" } : ended,
    );
    return undefined;
  }

  const { latest, base: deployed } = history.safeParse(parsed(ended.output)).data ?? {};
  if (latest === undefined)
    session.gaps.push(skipped(subject("helm-history", { name }), "helm printed no history"));

  // After `milvusc stop`, only the history is left, and its values describe nothing that runs.
  const isInstalled = latest?.status !== "uninstalled";
  const revision = [name, deployed?.revision ?? latestRevision] as const;
  return {
    name,
    latest: latest && {
      revision: latest.revision,
      status: latest.status,
      description: latest.description?.slice(0, 1000).replace(/(?<=.{900})\s\S*$/s, " …"),
      at: timeOf(latest.updated),
    },
    chart: isInstalled ? deployed?.chart : undefined,
    differences: view && isInstalled ? await compareValues(session, revision, view) : undefined,
  };
}

async function compareValues(
  session: ReadSession,
  revision: readonly [release: string, number: number],
  view: View,
): Promise<Release["differences"]> {
  const read = async (command: readonly string[]): Promise<YamlNode | undefined> => {
    const ended = await session.run(command, revision);
    const text = withoutNullValues(ended.output);
    const [values] = loadYaml({ name: "values.json", text }).value?.documents ?? [];
    if (ended.status === 0 && values?.fields) return values;

    // What Helm has printed may have passwords.
    const errors = ended.errors || "helm printed no values";
    session.note(subject("helm-values"), { status: ended.status || 1, output: "", errors });
    return undefined;
  };

  const [passed, computed] = await Promise.all([
    read(helmCommands.values),
    read(helmCommands.allValues),
  ]);
  return passed && computed && valueDifferences({ passed, computed }, view);
}
