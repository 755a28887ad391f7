/**
 * Defines the errors and warnings that `build --out` reports when its new files would harm the cluster that runs from
 * the old files. `check` cannot report them, because it never reads earlier output.
 *
 * A user accepts a diagnostic by writing `allow CODE "REASON"` into the program.
 */
import { defineCodes, message } from "../../base/diagnostics/define.ts";
import { allowCodesOfGuards } from "./guards.ts";

/**
 * The code of an edit whose effect milvusc does not know. Only `diff` reports it. The user accepts it with
 * `allow unexplained-change`; `allow data-left-behind` does not cover it.
 */
export const unexplainedCode = "unexplained-change";

/** The code of a restart that kills nodes early. A patch by hand leaves no trace in the files, so `allow` names one. */
export const shortHandoverCode = "short-handover";

/**
 * Whether an `allow` for this code accepts only the change that is made in the same edit. Once the old files have the
 * `allow` too, it accepts nothing more, so a forgotten `allow` cannot hide a later loss.
 */
export function acceptsChange(code: string): boolean {
  return code === unexplainedCode || allowCodesOfGuards.includes(code);
}

export const changeCodes = defineCodes({
  "data-left-behind": {
    severity: "error",
    summary: "after this change, a running cluster would not find its data",
    background:
      "All containers would start and look healthy, but the collections would be gone. If the change is " +
      "intended, accept it with `allow`. An `allow` only applies to the change that you add it with. " +
      'In your own YAML, add the comment `# milvusc: allow data-left-behind "REASON"`.',
    help: "Copy the data first, or revert the change.",
    source: "measured: milvusc explain verification",
    messages: {
      moved: message`this change would leave data behind: ${"what"}`,
      risked: message`this change would put data at risk: ${"what"}`,
    },
    examples: {
      wrong:
        "// etcd had one member when this was built before.\ncluster a standalone < milvus 2.6.27; storage etcd(3) >",
      right:
        "cluster a standalone < milvus 2.6.27; storage etcd(3); allow data-left-behind for etcd " +
        '"copied on 12 March" >',
    },
  },
  "changed-meaning": {
    severity: "error",
    summary:
      "a default has changed since the cluster was deployed, and the cluster file relies on it",
    background:
      "`build` and `apply` stop if a new default would cut off clients, change a data store or change the Milvus " +
      "version. `allow` accepts the new defaults of one update, but neither another Milvus version nor a loss of data.",
    help: "Run the command again with --fix, which writes the old defaults into the cluster file.",
    source: "milvusc explain compatibility",
    messages: {
      found: message`cluster "${"cluster"}" relies on defaults that have changed since it was deployed`,
    },
    examples: {
      wrong: "// Release 0.1 built this before, for helm.\ncluster a standalone < milvus 2.6.27 >",
      right:
        "cluster a standalone < milvus 2.6.27; storage etcd { disk 5Gi }, minio { disk 10Gi } >",
    },
  },
  "manual-step": {
    severity: "warning",
    summary: "applying the files is not enough for this change",
    background: "You need to check, stop or remove something yourself.",
    source: "milvusc explain changes",
    messages: { needed: message`this change needs a manual step: ${"what"}` },
    examples: {
      wrong:
        "// The cluster had network policies when this was built before, for k8s.\n" +
        "cluster a standalone < milvus 2.6.27; target k8s { network-policies off } >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "refused-change": {
    severity: "warning",
    summary: "a part of this change would not be applied",
    background:
      "The rest of the change is applied, and may not work with the part that stays as it was.",
    source: "measured: milvusc explain verification",
    messages: { refused: message`this change can't be applied as it is: ${"what"}` },
    examples: {
      wrong:
        "// The disk of etcd had 10Gi when this was built before, for k8s.\n" +
        "cluster a standalone < milvus 2.6.27; storage etcd { disk 20Gi } >",
      right: "cluster a standalone < milvus 2.6.27; storage etcd { disk 10Gi } >",
    },
  },
  "interrupted-service": {
    severity: "warning",
    summary: "Milvus is not available while this change is applied",
    background: "All containers of a component are replaced at the same time.",
    help: "Apply the change at a time when downtime is acceptable.",
    source: "measured: milvusc explain verification",
    messages: {
      outage: message`this change will cause an outage: ${"what"}`,
      possible: message`this change may cause an outage: ${"what"}`,
    },
    examples: {
      wrong:
        "// The memory of Milvus was not limited when this was built before.\n" +
        "cluster a standalone < milvus 2.6.27; standalone { memory 8Gi } >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
});

/** `check` reports this too, because it needs no earlier output. */
export const includeCodes = defineCodes({
  "ignored-project": {
    severity: "warning",
    summary:
      "the Compose file that includes the output uses a different project name than the cluster file",
    why: "Compose names volumes after the project, so under a different project name Milvus will start with no data.",
    help:
      "Use the name of the project that has your data. To set it for one checkout only, " +
      "put COMPOSE_PROJECT_NAME in `.env`.",
    source: "milvusc explain application",
    messages: {
      other: message`${"file"} includes this cluster, so the cluster will run in project
        "${"project"}" instead of "${"ignored"}"`,
    },
    examples: {
      wrong:
        "// compose.yaml includes milvus/compose.yaml, and has `name: shop`.\n" +
        'cluster a standalone < milvus 2.6.27; target compose { out "milvus"; project "wiki" } >',
      right:
        'cluster a standalone < milvus 2.6.27; target compose { out "milvus"; project "shop" } >',
    },
  },
});

export const comparisonCodes: readonly string[] = [
  ...Object.keys(changeCodes),
  ...Object.keys(includeCodes),
  // Only `apply` can tell whether this `allow` is needed.
  "foreign-project",
  unexplainedCode,
  ...allowCodesOfGuards,
];
