import { lineOf } from "../../catalog/version.ts";
import { distributed } from "../examples.ts";
import { addStatements, write } from "../fixes.ts";
import { mayHaveReplicas } from "../ports/shared-host-port.ts";
import { listed, milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { values } from "../yaml-examples.ts";

/** The impact on clients while a role has no running process. */
const stops: Readonly<Record<string, string>> = {
  proxy: "every client loses its connection",
  querynode: "every search fails until its segments are loaded again",
  streamingnode: "inserts, deletes and searches of recent data wait",
};

export const singleReplica = defineRule({
  code: "single-replica",
  severity: { development: "off", test: "off", production: "warning" },
  summary:
    "in production some roles have replicas, but a role that clients need has only one process",
  why: "No other replica can take over during a restart or failure.",
  help: "Write `x2`.",
  source:
    "milvus-io/milvus.io docs, High availability; measured: one proxy of two killed, clients " +
    "go on",
  messages: {
    single: message`there is only one ${"role"}: if it fails, ${"what"}`,
    several: message`${"roles"} have only one replica each: if one fails, the cluster stops until it runs again`,
  },
  examples: {
    wrong:
      `${distributed}; storage woodpecker, etcd(3), minio(4) { credentials secret "minio" }; ` +
      "proxy x1; querynode x4; streamingnode x2 >",
    right:
      `${distributed}; proxy x2; querynode x2; streamingnode x2; ` +
      'storage woodpecker, etcd(3), minio(4) { credentials secret "minio" } >',
  },
  check({ deployment, written, place, report }) {
    const { milvusVersion, mode } = deployment;
    const line = lineOf(milvusVersion);
    // `unsupported-role` reports roles that this version does not have.
    const known: readonly string[] = line.roles[mode];
    const roles = milvusComponents(deployment).flatMap(({ name, role, count }) => {
      const what = known.includes(role) ? stops[role] : undefined;
      return what === undefined ? [] : [{ name, role, count, what }];
    });
    if (roles.every(({ count }) => count === 1)) return;
    // The streaming nodes of all groups take over each other's channels, but not those of a node outside of groups.
    const writers = roles.filter(({ role }) => role === "streamingnode");
    const backed = writers.length > 1 ? writers.filter(({ name, role }) => name !== role) : [];
    const single = roles.filter((one) => one.count === 1 && !backed.includes(one));
    for (const { name, role, what } of single) {
      const at = ["components", name] as const;
      if (written(at) === undefined) continue;
      const fixes = mayHaveReplicas(deployment, name) ? [write(`${role} x2`)] : [];
      report("single", { at, params: { role: name, what }, fixes });
    }
    const unwritten = single.filter(({ name }) => written(["components", name]) === undefined);
    // Default roles have no source text, so they are reported together, at the cluster.
    const [first, other] = unwritten;
    if (first === undefined) return;
    const names = unwritten.map(({ role }) => role);
    const statements = names.map((role) => `${role} x2`);
    const mayScale = names.every((name) => mayHaveReplicas(deployment, name));
    report(other === undefined ? "single" : "several", {
      at: ["components", first.role],
      params: { ...first, roles: listed(names) },
      help: `Write \`${statements.join("; ")}\`.`,
      fixes: mayScale ? addStatements(...statements)(place([])) : [],
    });
  },
  yaml: {
    via: "program",
    help: ({ field }) =>
      `Set ${field("count")} to 2. Coordinators also need \`enableActiveStandby\`.`,
    examples: {
      wrong: values("queryNode: { replicas: 2 }"),
      right: values(
        "queryNode: { replicas: 2 }",
        "proxy: { replicas: 2 }",
        "streamingNode: { replicas: 2 }",
        "dataNode: { replicas: 2 }",
        "mixCoordinator: { replicas: 2, activeStandby: { enabled: true } }",
      ),
    },
  },
});
