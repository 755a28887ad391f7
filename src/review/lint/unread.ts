/** The note `partly-checked`: what the files do not show, so that no rule could look at it. */

import { dialledHosts } from "../../advice/yaml-rules/dialled.ts";
import { isWhole, objectNamed } from "../../advice/yaml-rules/pods.ts";
import type { LintContext } from "../../advice/yaml-rules/rule.ts";
import { diagnosticOf } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import {
  chartRepository,
  describeUnknownChart,
  lastKnownChartBefore,
} from "../../catalog/charts/index.ts";
import { isNewerSeries, lineOf } from "../../catalog/version.ts";
import { listPrereleases } from "../../view/cluster/cluster.ts";
import { areFoldersGuessed } from "../../view/cluster/disks.ts";
import { type Unread, unreadClausesOf, type View, type Workload } from "../../view/view.ts";
import { fileCodes } from "./diagnostics.ts";

export type UnreadPart = Pick<Unread, "why" | "at"> & { readonly help?: string | undefined };

export function unreadOf(context: LintContext): readonly UnreadPart[] {
  const { view, version, unread } = context;
  const { milvus, chart, workloads, clusters = 1 } = view;
  const at = milvus.at ?? workloads[0]?.at ?? view.root.at;
  const release = version === undefined ? [{ ...describeInexactVersion(view), at }] : [];
  const newChart =
    chart && lastKnownChartBefore(chart.text)
      ? [
          {
            why:
              "milvusc doesn't know Helm chart " +
              `${chart.text}${view.isChartAssumed ? ", which it assumes that you use" : ""}`,
            at: chart.at ?? at,
            help: view.isChartAssumed
              ? "Pass your chart version with `--chart`."
              : describeUnknownChart(chart.text),
          },
        ]
      : [];
  const archive = {
    why: `the Helm chart's repository is archived, so milvusc assumes chart ${chart?.text}`,
    at,
    help: `Pass your chart version with \`--chart\`. Newer charts are at ${chartRepository}.`,
  };

  return [
    ...(view.chartLimit?.isArchived ? [archive] : []),
    // The first part gives the help, and an unknown chart is why Milvus can be unknown.
    ...(milvus.kind === "unknown" ? [...newChart, ...release] : [...release, ...newChart]),
    ...unread.filter(({ hides }) => hides !== "clusters" || clusters === 1),
    ...view.stores.flatMap((store) =>
      unreadClausesOf({ ...store, unread: [] }).map((why) => ({ why, at: store.at ?? at })),
    ),
    ...guessedFolders(context),
    ...absentObjects(context),
  ];
}

function describeInexactVersion(view: View): Omit<UnreadPart, "at"> {
  const { milvus, chart } = view;
  if (milvus.kind === "unknown")
    return {
      why: milvus.why,
      help: `Run the command again with \`--milvus VERSION\`${chart ? " or `--chart VERSION`" : ""}.`,
    };

  const [prerelease] = listPrereleases(view);
  const why = `milvusc doesn't know Milvus ${prerelease ?? milvus.text}`;
  if (isNewerSeries(milvus.text))
    return {
      why,
      help:
        "Update milvusc. For now, it has checked the files as if they " +
        `were for Milvus ${lineOf(milvus.text).name}.`,
    };
  return {
    why,
    help:
      prerelease && "For a pre-release, milvusc skips the checks that depend on the exact version.",
  };
}

/** A volume at some path is no evidence that the data is on it. Most images use a folder called `data`. */
function guessedFolders({ view, servers }: LintContext): readonly UnreadPart[] {
  const disks = view.stores.flatMap((store) => store.disks);
  const isUnproven = (server: Workload): boolean => {
    const own = disks.filter(({ workload }) => workload === server.name);
    return (
      own.length > 0 && own.every(({ kind, path }) => kind !== "none" && !path.endsWith("/data"))
    );
  };
  return servers
    .filter((server) => areFoldersGuessed(server) && isUnproven(server))
    .map(({ name, at }) => ({
      why: `the files don't show whether "${name}" keeps its data on a volume`,
      at,
    }));
}

/** The Services and claims without which a hand-written pod does not start. */
function absentObjects(context: LintContext): readonly UnreadPart[] {
  const { view, servers, roles } = context;
  if (view.target !== "k8s" || !isWhole(roles[0]?.node)) return [];
  const services = dialledHosts(context).flatMap(({ host, address, store }) =>
    store.placement === "external" &&
    address?.at &&
    /^(?!localhost)[\w-]+$/.test(host) &&
    !objectNamed(view, "Service", host)
      ? { why: `Service "${host}" isn't in these files`, at: address.at }
      : [],
  );
  const claims = servers
    .flatMap(({ mounts }) => mounts)
    .flatMap(({ isExternal, source: { text, at } }) =>
      isExternal && at ? { why: `PersistentVolumeClaim "${text}" isn't in these files`, at } : [],
    );
  const help =
    "Pass all of the deployment's files to `milvusc check` together. Milvus won't start without these objects.";
  return [...services, ...claims].map((one) => ({ ...one, help }));
}

export function noteOf(parts: readonly UnreadPart[]): readonly Diagnostic[] {
  const [first, ...more] = uniqueBy(parts, ({ why }) => why);
  if (first === undefined) return [];
  const shown = [first, ...more.slice(0, 4)].map(({ why }) => why);
  if (more.length > 4) shown.push(`and ${more.length - 4} more`);
  const see = more.map(({ why, at }) => ({ span: at, message: why }));
  return [
    diagnosticOf("partly-checked", fileCodes["partly-checked"], "parts", {
      at: first.at,
      params: { parts: shown.join("; ") },
      help: first.help,
      see,
    }),
  ];
}

/** The note for a file that deploys Milvus, and of which nothing could be checked. */
export function uncheckedNote({ why, at, help }: UnreadPart, what = "this file was"): Diagnostic {
  const note = diagnosticOf("partly-checked", fileCodes["partly-checked"], "whole", {
    at,
    params: { what, reason: why },
    help,
  });
  return { ...note, why: undefined };
}
