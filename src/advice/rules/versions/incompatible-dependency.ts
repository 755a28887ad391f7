import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { hasFeature, lineOf, stableVersion } from "../../../catalog/version.ts";
import { imageName } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import type { ViewContext } from "../../yaml-rules/rule.ts";
import { values } from "../yaml-examples.ts";

const messages = {
  pulsar: message`the Helm chart can't run Pulsar ${"release"}`,
  scram: message`Milvus ${"version"} can't authenticate to Kafka 4 with SCRAM`,
  scramIfNewer: message`Milvus ${"version"} can only authenticate with SCRAM if Kafka is older than 4.0`,
};

const aboutPulsar = {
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
  yaml: {
    via: "view",
    harm: "start",
    examples: {
      wrong: values("pulsarv3: { images: { broker: { tag: 4.0.9 } } }"),
      right: values("pulsarv3: { images: { broker: { tag: 3.0.7 } } }"),
    },
    check(context) {
      checkPulsar(context);
      checkScram(context);
    },
  },
});

function isTooNewForChart(tag: string): boolean {
  return tag === "latest" || (/^v?\d\.\d/.test(tag) && isReleaseAtLeast(tag, "3.3"));
}

/** The chart takes an image for each process of Pulsar. */
const pulsarTags = [
  ...["zookeeper", "bookie", "autorecovery", "broker", "proxy"].map((name) => [
    "images",
    name,
    "tag",
  ]),
  ["pulsar_metadata", "image", "tag"],
];

function checkPulsar({ servers, report }: ViewContext<typeof messages>): void {
  for (const { product, component, values: subchart } of servers) {
    if (product !== "pulsar" || subchart === undefined) continue;
    const [first, ...more] = pulsarTags.flatMap((path) => {
      const tag = subchart.value(...path) ?? subchart.value("defaultPulsarImageTag");
      return tag?.at && isTooNewForChart(tag.text) ? { release: tag.text, at: tag.at } : [];
    });
    if (first === undefined) continue;
    const see = more
      .filter(({ at }) => at !== first.at)
      .map(({ at }) => ({ span: at, message: "and here" }));
    report("pulsar", {
      at: first.at,
      component,
      params: { release: first.release },
      see,
      ...aboutPulsar,
    });
  }
}

function checkScram({ view, version, report }: ViewContext<typeof messages>): void {
  const queue = storeOf(view, "queue");
  const mechanism = settingOf(view, "kafka.saslMechanisms");
  if (version === undefined || hasFeature(version, "kafka4Scram")) return;
  if (queue?.product !== "kafka" || !/^SCRAM/i.test(currentText(mechanism))) return;
  if (/^(?:PLAINTEXT|SSL)$/i.test(currentText(settingOf(view, "kafka.securityProtocol")))) return;
  const broker = view.workloads.find(({ product, isTask }) => product === "kafka" && !isTask);
  const isNewer = broker && isKafka4(broker);
  if (isNewer === false) return;
  const { features, newest } = lineOf(version);
  const fixed = features.kafka4Scram ? newest : stableVersion;
  report(isNewer ? "scram" : "scramIfNewer", {
    at: mechanism?.at ?? view.root.at,
    params: { version },
    why:
      'Kafka 4 rejects this Milvus version\'s client library with "invalid credentials", even ' +
      "if the credentials are correct.",
    help: `To use Kafka 4, upgrade to Milvus ${fixed}, or use the PLAIN mechanism with TLS.`,
    // Only a note if the files do not tell which Kafka it is.
    ...(!isNewer && { severity: "note", harm: "none" }),
  });
}

/** Undefined if the tag does not tell. */
function isKafka4(broker: Workload): boolean | undefined {
  const image = currentText(broker.image);
  // Strimzi's tags look like `0.46.0-kafka-4.0.0`.
  const release = releaseOf(image).replace(/.*-kafka-/, "");
  if (!/^\d/.test(release)) return undefined;
  // Confluent Platform 8 has Kafka 4.
  return isReleaseAtLeast(release, imageName(image).startsWith("cp-") ? "8" : "4");
}
