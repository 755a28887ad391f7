import { separateCoordinators } from "../../../catalog/milvus/roles.ts";
import { lineOf } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { flagAt, get } from "../../../view/node.ts";
import { storeOf } from "../../../view/view.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";
import { sharesLoopback } from "../view-queries.ts";

export const missingRole = defineFileRule({
  code: "missing-role",
  severity: "warning",
  harm: "start",
  summary: "a distributed cluster is missing a role that its Milvus version needs",
  why: "Unless the role runs somewhere else, requests that need it will hang or fail.",
  help: "Add a container that runs the missing role, or enable that role in your Helm values.",
  source: "milvus-io/milvus cmd/milvus/util.go",
  messages: {
    missing: message`${"milvus"} needs the role "${"role"}", but these files don't deploy it`,
    part: message`Pulsar needs its "${"part"}" component, which is turned off`,
  },
  examples: {
    wrong: values("queryNode: { enabled: false }"),
    right: values("queryNode: { replicas: 2 }"),
  },
  check({ view, roles, version, report }) {
    const has = (name: string): boolean =>
      view.workloads.some(
        ({ component, count, isInstalled }) => component === name && (count > 0 || !isInstalled),
      );
    const pulsar = view.workloads.find(
      ({ product, isInstalled }) => product === "pulsar" && isInstalled,
    );
    for (const part of storeOf(view, "queue")?.product === "pulsar"
      ? ["zookeeper", "bookkeeper", "broker"]
      : []) {
      const field = get(pulsar?.node, "components", part);
      if (field && flagAt(field) === false)
        report("part", {
          at: field.at,
          component: "pulsar",
          params: { part },
          why: "Pulsar won't be able to store messages, and Milvus won't start.",
          help: `Set \`${part}: true\` under Pulsar's \`components\`.`,
        });
    }
    const first = roles.find(({ component }) => component.endsWith("coord")) ?? roles[0];
    if (first === undefined || view.mode === "standalone") return;
    // A file that lacks the proxy or the coordinators, and the stores too, is often one machine's part of a cluster.
    const isWholeCluster =
      first.isInstalled ||
      (has("proxy") && first.component.endsWith("coord")) ||
      (storeOf(view, "metadata")?.placement === "deployed" && !roles.some(sharesLoopback));
    if (!isWholeCluster && !(has("proxy") && roles.length > 1)) return;
    const line = lineOf(catalogVersion(view.milvus));
    const separate = separateCoordinators(line);
    const coordinators = has("mixcoord")
      ? []
      : separate.some(has)
        ? separate
        : [first.component.endsWith("coord") ? "" : "mixcoord"];
    // Without a version, only the nodes of every line count.
    const nodes =
      version === undefined
        ? ["querynode", "datanode"]
        : line.defaultRoles.distributed.filter((role) => role.endsWith("node"));
    for (const role of [...coordinators, "proxy", ...nodes].filter(
      (name) => name !== "" && !has(name),
    ))
      report("missing", {
        at: first.at,
        params: { milvus: `Milvus ${version ?? ""}`.trim(), role },
        severity: isWholeCluster ? "warning" : "note",
        help: first.isInstalled
          ? "Enable that role, and give it at least one replica."
          : roles.length === 1
            ? "To run all roles in this one container, use the command `milvus run standalone`. Otherwise, add " +
              "a container for each missing role."
            : `Add a container with the command \`milvus run ${role}\`.`,
      });
  },
});
