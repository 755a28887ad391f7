import { addStatements } from "../fixes.ts";
import { dependencyOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { shouldLeaveWoodpecker } from "../survival/unsafe-woodpecker-store.ts";
import { resource } from "../yaml-examples.ts";

export const unpinnedVersion = defineRule({
  code: "unpinned-version",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "no Milvus version is set",
  why: "Updating milvusc may change this default and upgrade Milvus by accident.",
  help: "Write the version that you want.",
  source: "`milvusc explain milvus`",
  messages: {
    open: message`no Milvus version set, using ${"version"}`,
    inFile: message`no Milvus version set`,
  },
  examples: {
    wrong: "cluster a standalone < >",
    right: "milvus 2.6.27",
  },
  check({ deployment, environment, origins, report }) {
    if (origins.get(["milvusVersion"])?.kind !== "default") return;
    const { milvusVersion } = deployment;
    // The default queue depends on the version, so the fix writes both.
    const isOpen =
      origins.get(["dependencies", "queue"])?.kind === "default" &&
      !shouldLeaveWoodpecker(deployment, environment);
    const queue = dependencyOf(deployment, "queue").product;
    const statements = [`milvus ${milvusVersion}`, ...(isOpen ? [`storage ${queue}`] : [])];
    report("open", {
      at: [],
      params: { version: milvusVersion },
      ...(isOpen && {
        help: "Pin the version, and also the message queue, whose default depends on it.",
      }),
      fixes: [addStatements(...statements)],
    });
  },
  yaml: {
    via: "view",
    examples: {
      wrong: resource("mode: standalone"),
      right: resource("components: { image: milvusdb/milvus:v2.6.27 }"),
    },
    check({ view, roles: [role], spell, report }) {
      if (view.milvus.kind !== "unknown" || !role?.isInstalled || role.image?.at !== undefined)
        return;
      // `helm --version` pins the images too, and the values do not show it.
      if (view.chart !== undefined) return;
      report("inFile", {
        at: role.at,
        why: "The operator chooses the version, and each of its releases has another default.",
        help: `Set \`${spell("image", role)}\` to the release that runs.`,
      });
    },
  },
});
