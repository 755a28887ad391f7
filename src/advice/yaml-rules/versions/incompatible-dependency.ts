import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { hasFeature, lineOf, stableVersion } from "../../../catalog/version.ts";
import { imageName } from "../../../compiler/passes/queries.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import {
  aboutPulsar,
  incompatibleDependency,
  isTooNewForChart,
  type messages,
} from "../../rules/versions/incompatible-dependency.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck, type ViewContext } from "../rule.ts";

export const incompatibleDependencyInYaml = defineYamlCheck(incompatibleDependency, {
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
});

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
