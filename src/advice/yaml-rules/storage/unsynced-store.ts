import { printFolderSync } from "../../../catalog/stores/durability.ts";
import { findUnsyncedServer, type UnsyncedServer } from "../../../view/cluster/sync.ts";
import { get } from "../../../view/node.ts";
import { adviseMountOption, manual, unsyncedStore } from "../../rules/storage/unsynced-store.ts";
import { defineYamlCheck } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const unsyncedStoreInYaml = defineYamlCheck(unsyncedStore, {
  via: "view",
  harm: "data",
  examples: {
    wrong: { standalone: "MQ_TYPE: woodpecker" },
    right: { standalone: "MQ_TYPE: woodpecker", minio: 'MINIO_FS_OSYNC: "on"' },
  },
  check(context) {
    const { view, stores, roles, report } = context;
    const findings = stores.flatMap((store) => {
      const servers = store.placement === "inside" ? roles : serversOf(context, store);
      const finding = findUnsyncedServer(store, servers, view);
      return finding ? [{ ...finding, product: store.product }] : [];
    });

    for (const finding of findings) {
      if (finding.durability.loss === undefined) continue;

      // One hook serves all stores in a container, because a service can have its key only once.
      const folders = findings
        .filter(({ server }) => server === finding.server)
        .flatMap((neighbour) => neighbour.folders);
      report("unsynced", {
        at: finding.at ?? finding.server.at,
        component: finding.server.component,
        params: { product: finding.product, loss: finding.durability.loss },
        help: `${adviseOnYaml({ ...finding, folders }, view.target)} ${manual}`,
      });
    }
  },
});

function adviseOnYaml(finding: UnsyncedServer, target: string): string {
  const { server, durability, remedy, folders } = finding;
  if (remedy !== undefined) return [remedy, durability.caveat].filter(Boolean).join(" ");
  if (target !== "compose")
    return (
      `${adviseMountOption(durability)} Then suppress this finding ` +
      "with a `# milvusc: allow` comment."
    );

  const script = `mkdir -p ${folders.join(" ")}; ${printFolderSync(folders)} || true`;
  const hook = `{ command: [sh, -c, ${JSON.stringify(script)}] }`;
  return get(server.node, "post_start")
    ? `Add \`${hook}\` to the service's \`post_start\` list.`
    : `With Compose 2.30 or later, add \`post_start: [${hook}]\` to the service.`;
}
