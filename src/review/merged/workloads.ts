/** The version of Milvus, and the counts, sizes and images that statements give to components. */
import { formatBytes, formatCpu, parseBytes } from "../../ir/quantity.ts";
import { withRegistry } from "../../ir/registry.ts";
import type { Stated } from "../../ir/schema.ts";
import type { Value } from "../../view/value.ts";
import type { Workload } from "../../view/view.ts";
import { type Difference, quoted, type StatedAndMerged } from "./difference.ts";

export function workloadDifferences(comparison: StatedAndMerged): readonly Difference[] {
  const { deployment, stated, merged } = comparison;
  const components = stated.workloads.flatMap((wanted) => {
    const said = deployment.stated?.components[wanted.component];
    const workload = merged.workloads.find(({ component }) => component === wanted.component);
    return said ? componentDifferences(said, wanted, workload) : [];
  });
  return [...versionDifference(comparison), ...components];
}

function versionDifference({
  deployment,
  stated,
  merged: { milvus },
}: StatedAndMerged): readonly Difference[] {
  if (milvus.kind !== "known" || milvus.text === deployment.milvusVersion) return [];
  // An `image` statement has set it, and `image-version-mismatch` reports that.
  if (milvus.text === stated.milvus.text) return [];

  return [
    {
      subject: "the Milvus version",
      stated: deployment.milvusVersion,
      deployed: milvus.text,
      isVital: true,
      statement: ["milvusVersion"],
      adaptation: `milvus ${milvus.text}`,
      at: milvus.at,
    },
  ];
}

const formats = {
  memory: (text: string) => formatBytes(Number(text)),
  cpu: (text: string) => formatCpu(Math.round(Number(text) * 1000)),
};

function componentDifferences(
  said: Stated["components"][string],
  wanted: Workload,
  workload: Workload | undefined,
): readonly Difference[] {
  const { component } = wanted;
  const differences: Difference[] = [];
  const compare = (
    what: Pick<Difference, "subject" | "statement"> & { readonly isVital?: boolean },
    [ours, theirs]: readonly [Value | undefined, Value | undefined],
    format: (text: string) => string = quoted,
  ): void => {
    if (ours?.kind !== "known" || theirs?.kind === "unknown") return;
    const [stated, deployed] = [format(ours.text), theirs ? format(theirs.text) : "not set"];
    if (stated === deployed) return;
    const subject = `${what.subject} for ${component}`;
    differences.push({ isVital: false, ...what, subject, stated, deployed, at: theirs?.at });
  };

  if (said.count) {
    const statement = ["components", component, "count"] as const;
    compare(
      { subject: "the replica count", statement },
      [countOf(wanted), countOf(workload)],
      String,
    );
  }
  if (workload === undefined) return differences;

  for (const resource of ["memory", "cpu"] as const) {
    if (said[resource] === undefined) continue;
    const statement = ["components", component, "requirements", resource] as const;
    const subject = `the ${resource === "cpu" ? "CPU" : resource} limit`;
    const limits = [wanted.limits[resource], workload.limits[resource]] as const;
    compare({ subject, statement }, limits, formats[resource]);
  }

  // Of a chart that milvusc does not know, the default tag is unknown too.
  if (said.image !== undefined && workload.image?.text.includes(":")) {
    const statement = ["components", component, "image"] as const;
    compare({ subject: "the image", statement }, [wanted.image, workload.image], withRegistry);
  }

  if (said.disk !== undefined) {
    const statement = ["components", component, "volumes"] as const;
    const [ours, theirs] = [claimOf(wanted), claimOf(workload)];
    const isVital = theirs === undefined;
    if (!theirs?.isExternal)
      compare(
        { subject: "the disk size", statement, isVital },
        [ours?.size, theirs?.size],
        sizeText,
      );
  }
  return differences;
}

function countOf(workload: Workload | undefined): Value {
  return { kind: "known", text: String(workload?.count ?? 0), at: workload?.countAt };
}

function claimOf({ mounts }: Workload) {
  return mounts.find(({ kind }) => kind === "claim");
}

function sizeText(text: string): string {
  const bytes = parseBytes(text);
  return bytes === undefined ? text : formatBytes(bytes);
}
