/**
 * Warns if a service in the user's own Compose files and the Milvus that is built cannot reach each other. It runs two
 * rules of `check` on the emitted files together with the user's override file or including file.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { clientPort } from "../../compiler/catalog/milvus/roles.ts";
import type { View } from "../../compiler/read/view.ts";
import { unreachableMilvus } from "../../compiler/rules/addresses/unreachable-milvus.ts";
import { blockedConnection } from "../../compiler/rules/networks/blocked-connection.ts";
import { createSpanReport } from "../../compiler/rules/rule.ts";
import { areConnected } from "../../compiler/rules/view-queries.ts";
import { applicationAbove } from "../changes/files/above.ts";
import { type Snapshot, sideOf } from "../changes/files/snapshot.ts";
import { applyAllows } from "../lint/allow.ts";
import { contextOf } from "../lint/context.ts";

export async function checkClients(output: Snapshot): Promise<readonly Diagnostic[]> {
  return [...(await cutOffClients(output)), ...(await unreachableStores(output))];
}

/** Finds `external` stores whose server is in an override file, but shares no network with Milvus. */
async function unreachableStores(output: Snapshot): Promise<readonly Diagnostic[]> {
  const { value: view } = await sideOf(output);
  if (view?.target !== "compose" || view.files.length < 2) return [];
  const found: Diagnostic[] = [];
  const { yaml, ...rule } = blockedConnection;
  const report = createSpanReport(rule, "development", (one) => found.push(one));
  const named = (name: unknown) =>
    [...view.workloads, ...view.neighbours].find((one) => one.name === name);
  if (yaml.via === "view")
    yaml.check({
      ...contextOf(view, await output.entry.reader(), "development"),
      report: (variant, place) => {
        if (variant !== "apart") return;
        const [role, server] = [place.params?.role, place.params?.server].map(named);
        if (role === undefined || server === undefined) return;
        report("apart", {
          at: server.at,
          params: { role: role.name, server: server.name },
          severity: "warning",
          help: `Add \`${role.networks[0]?.key}\` to the \`networks\` of ${server.name}.`,
        });
      },
    });
  return applyAllows(found, view, [rule.code]).filter(({ code }) => code === rule.code);
}

/** Finds the user's services that are set up to connect to Milvus, but cannot reach it. */
async function cutOffClients(output: Snapshot): Promise<readonly Diagnostic[]> {
  const { value: own } = await sideOf(output);
  const above = await applicationAbove(output);
  const outer = above?.includes ? above.view : undefined;
  const neighbours = [...(own?.neighbours ?? []), ...(outer?.neighbours ?? [])];
  if (own === undefined || neighbours.length === 0) return [];
  const view = { ...own, neighbours, files: [...own.files, ...(outer?.files ?? [])] };
  const found: Diagnostic[] = [];
  const { yaml, ...rule } = unreachableMilvus;
  const report = createSpanReport(rule, "development", (one) => found.push(one));
  yaml.check?.({
    ...contextOf(view, await output.entry.reader(), "development"),
    report: (variant, place) =>
      report(variant, { ...place, ...networkHelp(view, place.component) }),
  });
  // `applyAllows` also reports on `allow` comments for other rules. Those reports are left to `check`.
  return applyAllows(found, view, [rule.code]).filter(({ code }) => code === rule.code);
}

/** Replaces the rule's own help, which would put the client into the internal network of the stores. */
function networkHelp(
  { workloads, neighbours, mode }: View,
  component: string | undefined,
): { help?: string } {
  const client = neighbours.find((one) => one.component === component);
  const key = client?.networks[0]?.key;
  if (!client || !key || key === "host" || workloads.some((one) => areConnected(client, one)))
    return {};
  const role = mode === "standalone" ? "standalone" : "proxy";
  const [network] = client.networks;
  const setting = network?.isExternal ? `join "${network.name.text}"` : `network ${key}`;
  return {
    help: `Connect to ${role}:${clientPort}, and write \`${setting} { members ${role} }\` into \`target compose\`.`,
  };
}
