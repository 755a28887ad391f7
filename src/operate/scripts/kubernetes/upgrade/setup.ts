/** What the job of an upgrade on Kubernetes tells the library. ../globals.sh describes each variable. */

import { listed } from "../../../../base/text/lists.ts";
import type { View } from "../../../../compiler/read/view.ts";
import type { UpgradeContext, UpgradeSetup } from "../../../../review/changes/platform.ts";
import { needPasswords } from "../../../../review/changes/procedures/passwords.ts";
import { assignValues, defaultContext } from "../../upgrade/commands.ts";
import { externalStores } from "../../upgrade/notes.ts";
import { claimsOf } from "../claims.ts";
import { clusterVariables } from "../copy/variables.ts";
import { isMilvus } from "../workloads.ts";

/** Returns the variables and helpers of a job. The lock shows `job` to other people. */
export function setUpJob(
  context: UpgradeContext,
  job: "upgrade" | "rolling upgrade",
): UpgradeSetup {
  const { running, later } = context;
  const versions = [running, ...later];
  const oldFiles = listFiles(running);
  const passwordChecks = needPasswords(running);

  const variables = assignValues({
    job,
    ...clusterVariables(running, running.milvus.text.replaceAll(".", "-"), later),
    claims: claimsOf(running),
    external: listed(externalStores(running)),
    // Only the first role's image is tried, because a role with GPUs may have an image that needs other nodes.
    images: later.flatMap(({ workloads }) => workloads.find(isMilvus)?.image?.text ?? []),
    // If Milvus' chart is a dependency of the user's own chart, the user upgrades it, so no chart is checked.
    charts: running.hasParent ? [] : versions.flatMap(({ chart }) => chart?.text ?? []),
    kinds: versions.flatMap(listAppliedKinds),
    subfolder: context.folder,
    old_files: oldFiles,
    added_files: later.flatMap(listFiles).filter((name) => !oldFiles.includes(name)),
  });

  return {
    library: "kubernetes",
    opening: "open_upgrade",
    variables: [...defaultContext("CONTEXT", context.context), ...variables],
    helpers:
      passwordChecks.length === 0 ? [] : [{ name: "check_passwords", commands: passwordChecks }],
  };
}

/** Returns the call of the job's `check_passwords`, if the cluster has a file of passwords. */
export function checkPasswords({ passwords }: View): readonly string[] {
  return passwords === undefined ? [] : ["check_passwords"];
}

function listFiles({ files }: View): readonly string[] {
  return files.map(({ source }) => source.name.replace(/^.*\//s, ""));
}

/**
 * Returns the kinds of the objects beside the workloads, such as `service`. The script checks that the user may get and
 * patch them in the namespace. A Namespace is left out, because it is a cluster-wide object.
 */
function listAppliedKinds({ others }: View): readonly string[] {
  return Object.keys(others)
    .flatMap((name) => /^([A-Z]\w+) \S+$/.exec(name)?.[1]?.toLowerCase() ?? [])
    .filter((kind) => kind !== "namespace");
}
