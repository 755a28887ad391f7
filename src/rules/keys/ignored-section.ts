import type { YamlNode } from "../../read/node.ts";
import { entriesAt, flagAt, get, itemsAt, textAt } from "../../read/node.ts";
import type { View } from "../../read/view.ts";
import { defineFileRule, message } from "../rule.ts";
import { values } from "../yaml-examples.ts";

export const ignoredSection = defineFileRule({
  code: "ignored-section",
  severity: "warning",
  summary: "a section of Helm values or of the operator's resource has no effect in this mode",
  why: "The installer ignores the section without a warning, and deploys something else than the file suggests.",
  help: "Set the switch, or remove the section.",
  source: "zilliztech/milvus-helm charts/milvus/templates; milvus-io/milvus#44457",
  messages: {
    ignored: message`"${"section"}" has no effect: ${"because"}`,
  },
  examples: {
    wrong: values("standalone: { resources: { limits: { memory: 8Gi } } }"),
    right: values(
      "cluster: { enabled: false }",
      "standalone: { resources: { limits: { memory: 8Gi } } }",
    ),
  },
  check({ view, report }) {
    const sections =
      view.target === "helm" ? inValues(view) : view.target === "operator" ? inResource(view) : [];
    for (const { node, section, because, help } of sections)
      if (node !== undefined)
        report("ignored", { at: node.keyAt ?? node.at, params: { section, because }, help });
  },
});

interface Ignored {
  readonly node: YamlNode | undefined;
  readonly section: string;
  readonly because: string;
  readonly help: string;
}

/** A copy of the chart's values has every section, but with one replica and no resources. */
function isChosen(section: YamlNode | undefined): boolean {
  return (
    Number(textAt(section, "replicas")) > 1 ||
    entriesAt(section, "resources").length > 0 ||
    itemsAt(section, "extraEnv").length > 0
  );
}

/** The first of the sections for roles that the other mode has. */
function otherRole(
  parent: YamlNode | undefined,
  { mode }: View,
  isSet: (node: YamlNode) => boolean,
): readonly [string, YamlNode] | undefined {
  const pattern = mode === "standalone" ? /^proxy$|(?:Node|Coord|Coordinator)$/ : /^standalone$/;
  return entriesAt(parent).find(
    ([key, node]) => pattern.test(key) && flagAt(node, "enabled") !== false && isSet(node),
  );
}

function inValues(view: View): readonly Ignored[] {
  const { root, mode, stores } = view;
  const isOpen = get(root, "cluster", "enabled") === undefined;
  const [section = "", node] = otherRole(root, view, (one) => isOpen || isChosen(one)) ?? [];
  const because =
    mode === "standalone"
      ? "the chart deploys a standalone"
      : `the chart deploys a distributed cluster${isOpen ? " by default" : ""}`;
  const addresses = {
    externalS3: "host",
    externalPulsar: "host",
    externalKafka: "brokerList",
    externalEtcd: "endpoints",
  };
  const queues = { kafka: "kafka", externalKafka: "kafka", externalPulsar: "pulsar" };
  return [
    {
      node,
      section,
      because,
      help: `Write \`cluster.enabled: ${mode === "standalone"}\`, or remove the section.`,
    },
    // Without a version, the chart may be one that has these roles on by default.
    ...entriesAt(mode === "standalone" || view.milvus.kind === "unknown" ? undefined : root)
      .filter(
        ([name, one]) =>
          /(?:Node|Coordinator)$/.test(name) &&
          isChosen(one) &&
          !get(one, "enabled") &&
          !view.workloads.some((role) => role.name === name),
      )
      .map(([name, one]) => ({
        node: one,
        section: name,
        because: "the chart does not deploy this role",
        help: "Remove the section, or set the role that does its work.",
      })),
    ...Object.entries(addresses)
      .filter(([name, key]) => get(root, name, key) && !get(root, name, "enabled"))
      .map(([name]) => ({
        node: get(root, name),
        section: name,
        because: "it is not enabled",
        help: `Write \`${name}.enabled: true\`.`,
      })),
    ...Object.entries(queues)
      .filter(
        ([name, queue]) =>
          name !== queue &&
          mode === "standalone" &&
          flagAt(root, name, "enabled") &&
          stores[2]?.product !== queue,
      )
      .map(([name, queue]) => ({
        node: get(root, name),
        section: name,
        because: `the standalone uses ${stores[2]?.product}`,
        help: `Write \`standalone.messageQueue: ${queue}\`.`,
      })),
  ];
}

function inResource(view: View): readonly Ignored[] {
  const { root, mode, stores } = view;
  const own = get(root, "spec", "dependencies");
  const queue = stores[2]?.product ?? "";
  // The operator writes `replicas: 0` for the roles of the other mode.
  const [section = "", node] =
    otherRole(get(root, "spec", "components"), view, (one) => textAt(one, "replicas") !== "0") ??
    [];
  const other = mode === "standalone" ? "cluster" : "standalone";
  const addresses = {
    etcd: "endpoints",
    storage: "endpoint",
    pulsar: "endpoint",
    kafka: "brokerList",
  };
  const isExported = get(root, "status") !== undefined;
  return isExported
    ? []
    : [
        {
          node,
          section,
          because: `the mode is ${mode === "standalone" ? mode : "cluster"}`,
          help: `Write \`mode: ${other}\` in \`spec\`, or remove the section.`,
        },
        ...Object.entries(addresses)
          // The addresses of the operator's own stores start with the name of the resource.
          .filter(
            ([name, key]) =>
              !flagAt(own, name, "external") &&
              !String(get(own, name, key)?.value).startsWith(`${view.place.release?.text}-`),
          )
          .map(([name, key]) => ({
            node: get(own, name, key),
            section: `${name}.${key}`,
            because: "the operator installs its own",
            help: `Write \`external: true\` in \`${name}\`.`,
          })),
        ...["pulsar", "kafka", "rocksmq", "natsmq", "woodpecker"]
          .filter(
            (name) =>
              name !== queue &&
              (flagAt(own, name, "external") ||
                get(own, name, "inCluster") ||
                flagAt(own, name, "persistence", "enabled")),
          )
          .map((name) => ({
            node: get(own, name),
            section: name,
            because: `the message queue is ${queue}`,
            help: `Write \`msgStreamType: ${name}\` in \`dependencies\`, or remove the section.`,
          })),
      ];
}
