import { resolvedOf, type Value } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import { shownStore } from "../changes/stores.ts";
import type { Note } from "./draft.ts";
import { clientRole } from "./statements/values.ts";

const today = (value: Value | undefined): string | undefined => resolvedOf(value) ?? value?.text;

function listed(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`${title}: ${[...new Set(items)].join(", ")}`];
}

function portsOf({ workloads }: View): string[] {
  return workloads.flatMap(({ ports }) =>
    ports.map(({ address, published, target, via }) => {
      const port = [today(address) ?? [], today(published) ?? target].flat().join(":");
      return via === "host" ? port : `${port} (${via})`;
    }),
  );
}

/** What applications dial, by the title in the report. */
export function interfaceOf(view: View): Readonly<Record<string, readonly string[]>> {
  const own = view.workloads.filter(
    ({ product, isTask, component }) =>
      product && !isTask && (product !== "milvus" || component === clientRole(view)),
  );
  return {
    "published ports": portsOf(view),
    "host names": own.flatMap(({ hosts }) => hosts),
    networks: own.flatMap(({ networks }) => networks.flatMap(({ name }) => today(name) ?? [])),
  };
}

export function whatStays(before: View, after: View): string[] {
  const now = interfaceOf(after);
  const place = Object.entries(before.place).map(([name, value]) => `${name} ${today(value)}`);
  return [
    [`Milvus ${today(before.milvus)}`, before.mode, ...place].join(", "),
    ...before.stores.map((store) => {
      const disks = [...new Set(store.disks.map(({ kind, source }) => `${kind} ${source.text}`))];
      return `${store.kind}: ${shownStore(store, store)}${disks[0] ? ` in ${disks.join(", ")}` : ""}`;
    }),
    ...Object.entries(interfaceOf(before)).flatMap(([title, items]) =>
      listed(
        title,
        items.filter((item) => now[title]?.includes(item)),
      ),
    ),
  ];
}

export function whatChanges(before: View, after: View): string[] {
  const now = interfaceOf(after);
  const partner = ({ workloads }: View, { component }: Workload) =>
    workloads.find((one) => one.component === component);
  const only = (view: View, other: View) =>
    view.workloads.filter((one) => !partner(other, one)).map(({ name }) => name);
  return [
    "Milvus will be down while the containers are replaced",
    ...listed("new services", only(after, before)),
    ...listed("services that aren't in the cluster file", only(before, after)),
    ...Object.entries(interfaceOf(before)).flatMap(([title, items]) =>
      listed(
        `${title} that will be removed`,
        items.filter((item) => !now[title]?.includes(item)),
      ),
    ),
  ];
}

/** Returns a task for each external network on which services get new names. No file shows all who are on it. */
export function newSharedNames(before: View, after: View): Note[] {
  const oldNames = before.workloads.flatMap(({ hosts }) => hosts);
  const joins = after.workloads
    .filter(({ name, isTask }) => !isTask && !oldNames.includes(name))
    .flatMap(({ name, networks }) =>
      networks.filter(({ isExternal }) => isExternal).map((network) => ({ name, network })),
    );

  return [...Map.groupBy(joins, ({ network }) => today(network.name))].map(([network, group]) => {
    const names = group.map(({ name }) => name).join(" or ");
    return { what: `make sure that no other service on network "${network}" is named ${names}` };
  });
}
