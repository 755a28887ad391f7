import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import { compareDockerHosts, isDockerConflictCertain } from "../../../ir/placement.ts";
import { type DataSource, dataPlacesOf, dataSettingsOf } from "../../../ir/target-settings.ts";
import { backedPlacesOf } from "../../../ir/volume-options.ts";

/** Where a component stores its data. */
interface DataLocation {
  readonly one: Resolved;
  readonly component: string;
  readonly product: string;
  /** The component, or one of its members. */
  readonly shown: string;
  /** The IR path of the setting. */
  readonly path: IrPath;
  /** Set if `volume-options` names the place. */
  readonly isDevice?: true;
  readonly written: string;
  readonly place: string;
  /** The place on the machine, if it does not depend on the output folder. For a variable, that is its default. */
  readonly outside: string | undefined;
}

export const sharedDataFolder = defineWorkspaceRule({
  code: "shared-data-folder",
  severity: "error",
  summary: "two components store their data in the same folder or volume",
  why: "They may overwrite or lock each other's files.",
  help: "Use a different folder or volume for each.",
  dataWarning: dataWarnings.otherFolder,
  source:
    "milvus-io/milvus deployments/docker/standalone/docker-compose.yml: a folder for each service",
  messages: {
    same: message`${"later"} and ${"earlier"} both store their data in "${"place"}"`,
    inFile: message`"${"one"}" and "${"other"}" both store their data in "${"place"}"`,
  },
  examples: {
    wrong: 'target compose { data etcd "./data"; data minio "./data" }',
    right: 'target compose { data etcd "./etcd"; data minio "./minio" }',
  },
  check({ resolved, report }) {
    const byPlace = new Map<string, DataLocation[]>();
    for (const [index, one] of resolved.entries()) {
      const reported = new Set<string>();
      for (const stored of placesOf(one)) {
        const keys = [
          `${index} ${stored.place}`,
          ...(stored.outside ? [`\n${stored.outside}`] : []),
        ];
        const candidates = keys.flatMap((key) => byPlace.get(key) ?? []);
        const certain = candidates.find((other) => isCertain(stored, other));
        const earlier = certain ?? candidates.find((other) => mayMeet(one, other.one));
        if (earlier === undefined) {
          for (const key of keys) byPlace.set(key, [...(byPlace.get(key) ?? []), stored]);
          continue;
        }
        // Report a statement once, even if it applies to several components.
        const path = stored.path.join("/");
        if (reported.has(path)) continue;
        reported.add(path);
        const isOwn = earlier.one === one;
        const nameOf = ({ shown, one: { deployment } }: DataLocation) =>
          isOwn ? shown : `${shown} of cluster "${deployment.name}"`;
        // Different products use different file names, and an existing deployment may have its data that way.
        const mayShare =
          earlier.product !== stored.product &&
          isOwn &&
          (stored.isDevice ||
            earlier.isDevice ||
            one.deployment.allowances.some(({ code }) => code === "shared-data-folder"));
        report("same", {
          ...(mayShare && { severity: "warning" }),
          ...(certain === undefined && { severity: "warning", help: uncertainHelp }),
          at: stored.path,
          in: one,
          component: stored.component,
          see: [{ at: earlier.path, in: earlier.one, message: "also used here" }],
          params: { later: nameOf(stored), earlier: nameOf(earlier), place: stored.written },
        });
      }
    }
  },
  yaml: { via: "yaml-rules" },
});

const uncertainHelp =
  "Use a different folder or volume for each. If the clusters run on different hosts, tell milvusc so " +
  'instead: give each cluster a `host "NAME"` line with its own NAME.';

/** A variable can have another value for each cluster, and `..` depends on where each is built. */
function isCertain(later: DataLocation, earlier: DataLocation): boolean {
  if (later.place !== earlier.place) return false;
  if (later.one === earlier.one) return true;

  const isFixed = !/^[.$]/.test(later.place);
  return (
    isFixed &&
    isDockerConflictCertain("shared-data-folder", later.one.deployment, earlier.one.deployment)
  );
}

function mayMeet({ deployment: one }: Resolved, { deployment: other }: Resolved): boolean {
  return one !== other && compareDockerHosts(one, other) !== "apart";
}

/** The place of each volume that a setting names, in the order of the settings. */
function placesOf(one: Resolved): readonly DataLocation[] {
  const places = backedPlacesOf(one.deployment);
  const ofData = dataSettingsOf(one.deployment).flatMap((setting) => {
    const { path, isEach, components, sources } = setting;
    const own = dataPlacesOf(one.deployment).filter((place) => place.setting === setting);
    const locations = own.flatMap(({ component, name, key, source }): DataLocation[] => {
      const owner = { one, component: component.name, product: component.product, path };
      if (sources.length === 0)
        return [{ ...owner, shown: name, written: key, place: `key ${key}`, outside: undefined }];

      const given = isEach ? source : sources[0];
      if (given === undefined) return [];
      const below = isEach || components.length === 1 ? "" : `/${component.name}`;
      return [{ ...owner, shown: isEach ? name : component.name, ...locate(given, name, below) }];
    });
    return uniqueBy(locations, ({ shown }) => shown);
  });

  const ofDevices = places.flatMap(({ component, name, source, backing }): DataLocation[] => {
    if (backing === undefined || backing.kind === "memory") return [];

    const owner = {
      one,
      component: component.name,
      product: component.product,
      path: backing.path,
    };
    const device = source?.kind === "folder" ? source : { base: backing.text, rest: "" };
    return [{ ...owner, shown: name, isDevice: true, ...locate(device, name, "") }];
  });
  return [...ofData, ...ofDevices];
}

function locate(
  source: Omit<DataSource, "kind">,
  name: string,
  below: string,
): Pick<DataLocation, "written" | "place" | "outside"> {
  const { base } = source;
  const rest = (typeof base === "string" ? "" : (base.suffix ?? "")) + source.rest;
  const written = typeof base === "string" ? base : `$${base.variable}${rest}`;

  const standard = typeof base === "string" ? base : base.default && base.default + rest;
  const isOutside = standard && !/^\.(?:\/|$)/.test(standard);
  const outside = isOutside ? standard.replace(/\/$/, "") + below : undefined;

  // The value of a whole variable varies by machine. Folders below one variable can still be compared.
  const isOpen = typeof base !== "string" && rest === "";
  return { written, place: isOpen ? `$${name}` : written.replace(/\/$/, "") + below, outside };
}
