import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const messages = {
  pulsar: message`the Helm chart can't run Pulsar ${"release"}`,
  scram: message`Milvus ${"version"} can't authenticate to Kafka 4 with SCRAM`,
  scramIfNewer: message`Milvus ${"version"} can only authenticate with SCRAM if Kafka is older than 4.0`,
};

export const aboutPulsar = {
  why: "The chart writes to /pulsar, which the images of Pulsar 3.3 and later don't allow.",
  help: "Use Pulsar 3.0, or install Pulsar with its own Helm chart and use it as an external message queue.",
  dataWarning: atRisk(
    "don't downgrade Pulsar, because an older version may not be able to read that data.",
  ),
};

export const incompatibleDependency = defineRule({
  code: "incompatible-dependency",
  severity: "warning",
  summary: "a data store's version is too new for Milvus, or for the Helm chart that runs it",
  why: "The data store won't start, or it will reject connections from Milvus.",
  help: "Use versions that are compatible with each other.",
  source: "zilliztech/milvus-helm#291; milvus-io/milvus#52601",
  messages,
  examples: {
    wrong:
      'distributed < storage pulsar { image "apachepulsar/pulsar:4.0.9" }; target helm { release a } >',
    right:
      'distributed < storage pulsar { image "apachepulsar/pulsar:3.0.7" }; target helm { release a } >',
  },
  check({ deployment: { components }, targets, report }) {
    if (!targets.includes("helm") && !targets.includes("operator")) return;
    const pulsar = components.find(
      ({ product, image }) => product === "pulsar" && isTooNewForChart(releaseOf(image)),
    );
    if (pulsar === undefined) return;
    const params = { release: releaseOf(pulsar.image) };
    report("pulsar", { at: ["components", pulsar.name, "image"], params, ...aboutPulsar });
  },
  yaml: { via: "yaml-rules" },
});

export function isTooNewForChart(tag: string): boolean {
  return tag === "latest" || (/^v?\d\.\d/.test(tag) && isReleaseAtLeast(tag, "3.3"));
}
