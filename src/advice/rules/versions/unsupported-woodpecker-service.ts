/** The Woodpecker service needs Milvus 3.0, distributed mode, three members and an object store it can reach. */

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { plainPassword } from "../../../catalog/components/woodpecker.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, externalOf, literalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message, versionInUse } from "../../../compiler/passes/rule.ts";
import { clientLogin } from "../../../ir/queries.ts";

const embed = "`woodpecker` without a replica count, which runs inside Milvus.";

export const unsupportedWoodpeckerService = defineRule({
  code: "unsupported-woodpecker-service",
  severity: "error",
  summary: "this cluster can't run Woodpecker as a separate service",
  why: "Giving a replica count, as in `woodpecker(3)`, deploys Woodpecker as a separate service.",
  help: `Use ${embed}`,
  dataWarning: dataWarnings.otherStore,
  source:
    "milvus-io/milvus pkg/streaming/walimpls/impls/wp/builder.go @2.6.19 and @3.0.0; " +
    "milvus-io/web-content v3.0.x/site/en/adminGuide/woodpecker.md; " +
    "zilliztech/woodpecker build/docker/scripts/start-woodpecker.sh: address, user and password only",
  messages: {
    version: message`running Woodpecker as a separate service needs Milvus 3.0${"inUse"}`,
    mode: message`running Woodpecker as a separate service needs a distributed cluster`,
    members: message`the Woodpecker service needs at least 3 replicas, but has ${"count"}`,
    encrypted: message`the Woodpecker service can't connect to ${"store"} over TLS`,
    identity: message`the Woodpecker service needs a user name and password for ${"store"}`,
    password: message`the Woodpecker service can't read this password for ${"store"}`,
  },
  examples: {
    wrong: "distributed < storage woodpecker(3) >",
    right: "distributed < milvus 3.0.6; storage woodpecker(3) >",
  },
  check({ deployment, report }) {
    const { milvusVersion: version, mode } = deployment;
    const queue = dependencyOf(deployment, "queue");
    // Before Milvus 2.6, `unsupported-queue` already rejects woodpecker.
    if (queue.product !== "woodpecker" || queue.members === 0 || !hasFeature(version, "woodpecker"))
      return;
    const at = ["dependencies", "queue"] as const;
    const fixes = [write("woodpecker")];
    if (!hasFeature(version, "woodpeckerService"))
      report("version", {
        at,
        params: versionInUse(version),
        help: `Upgrade Milvus, or use ${embed}`,
        fixes,
      });
    else if (mode === "standalone")
      report("mode", {
        at,
        help: `Make the cluster \`distributed\`, or use ${embed}`,
        fixes,
      });
    else if (queue.members < 3)
      report("members", {
        at,
        params: { count: queue.members },
        why: "Woodpecker writes each part of the log to 3 replicas.",
        help: `Use \`woodpecker(3)\`, or ${embed}`,
        fixes: [write("woodpecker(3)"), ...fixes],
      });
    else {
      const { product: store, login } = dependencyOf(deployment, "objects");
      const external = externalOf(deployment, "objects");
      // Only a warning: a later release of the image may quote the password.
      if (
        plainPassword.isBrokenBy(
          literalOf(clientLogin(deployment, "objects")?.password.value) ?? "",
        )
      )
        report("password", {
          at: ["dependencies", "objects", "credentials"],
          params: { store },
          severity: "warning",
          why: "Woodpecker's startup script puts the password into a YAML file without quotes.",
          help: `The password must ${plainPassword.advice}.`,
        });
      if (external === undefined) return;
      const place = {
        at,
        params: { store },
        fixes,
        why: "Woodpecker won't be able to write its log to the object store.",
      };
      if (external.tls) report("encrypted", place);
      else if (login === undefined)
        report("identity", {
          ...place,
          help: `Add \`credentials\` to \`external ${store}\`, or use ${embed}`,
        });
    }
  },
  yaml: { via: "yaml-rules" },
});
