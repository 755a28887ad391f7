import type { IrPath, Resolved } from "../../model/origins.ts";
import { defineWorkspaceRule, message } from "../rule.ts";

/** Where a component stores its data. */
interface DataLocation {
  readonly one: Resolved;
  readonly component: string;
  /** The IR path of the `data` statement. */
  readonly path: IrPath;
  readonly written: string;
  readonly place: string;
}

export const sharedDataFolder = defineWorkspaceRule({
  code: "shared-data-folder",
  severity: "error",
  summary: "two components store their data in the same folder or volume",
  why: "They may overwrite or lock each other's files.",
  help: "Use a different folder or volume for each.",
  source:
    "milvus-io/milvus deployments/docker/standalone/docker-compose.yml: a folder for each service",
  messages: {
    same: message`${"later"} and ${"earlier"} both store their data in "${"place"}"`,
  },
  examples: {
    wrong: 'target compose { data etcd "./data"; data minio "./data" }',
    right: 'target compose { data etcd "./etcd"; data minio "./minio" }',
  },
  check({ resolved, report }) {
    const byPlace = new Map<string, DataLocation>();
    for (const [index, one] of resolved.entries()) {
      const reported = new Set<string>();
      for (const stored of placesOf(one)) {
        // Absolute paths and volume names can clash across clusters on a host. Relative paths are per output folder.
        const { host } = one.deployment;
        const isMachineWide = host !== undefined && !stored.place.startsWith(".");
        const key = `${isMachineWide ? host : `\n${index}`}\n${stored.place}`;
        const earlier = byPlace.get(key);
        if (earlier === undefined) {
          byPlace.set(key, stored);
          continue;
        }
        // Report a statement once, even if it applies to several components.
        const path = stored.path.join("/");
        if (reported.has(path)) continue;
        reported.add(path);
        const isOwn = earlier.one === one;
        const nameOf = ({ component, one: { deployment } }: DataLocation) =>
          isOwn ? component : `${component} of cluster "${deployment.name}"`;
        report("same", {
          at: stored.path,
          in: one,
          component: stored.component,
          see: [{ at: earlier.path, in: earlier.one, message: "also used here" }],
          params: { later: nameOf(stored), earlier: nameOf(earlier), place: stored.written },
        });
      }
    }
  },
});

/** Lists the data folder or volume of each component. If several `data` statements match, the narrowest wins. */
function placesOf(one: Resolved): readonly DataLocation[] {
  const { targets, components } = one.deployment;
  const places = (targets.compose ?? []).flatMap(({ arguments: { place, component } }) =>
    Array.isArray(component) ? [{ place, names: component }] : [],
  );
  const narrowest = [...places].sort((a, b) => a.names.length - b.names.length);
  const keepers = components.filter(({ volumes }) => volumes.some(({ persistent }) => persistent));
  return places.flatMap((statement) => {
    const { place: written, names } = statement;
    // Skip locations that come from an environment variable, because they vary by machine.
    if (typeof written !== "string") return [];
    const own = keepers.filter(
      ({ name }) => narrowest.find((other) => other.names.includes(name)) === statement,
    );
    const isAll = names.length === components.length;
    const folder = written.replace(/\/$/, "");
    return own.map(({ name, group }) => ({
      one,
      component: name,
      path: ["targets", "compose", `data:${isAll ? "all" : group}`],
      written,
      place: names.length === 1 ? folder : `${isAll ? asFolder(folder) : folder}/${name}`,
    }));
  });
}

/** `data all` always names a folder, never a volume. So a plain name such as `data` means `./data`. */
function asFolder(place: string): string {
  return /^[./~]/.test(place) ? place : `./${place}`;
}
