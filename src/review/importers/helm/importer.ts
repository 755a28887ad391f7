/** Imports Helm values: what is in the way, and the statements of `target helm`. */

import { pulsarSections } from "../../../../targets/shared/charts/slots.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { YamlNode } from "../../../view/node.ts";
import { flagAt, get, itemsAt, textAt } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { Given, View } from "../../../view/view.ts";
import type { Adopter } from "../../import/adopt/adopter.ts";
import { placements, podMetadata, spread } from "../../import/adopt/placement.ts";
import {
  claims,
  dataCheck,
  identity,
  mistyped,
  pairs,
  settingAt,
  spareGpu,
  stopTimeout,
} from "../../import/adopt/statements.ts";
import type { Draft, Obstacle } from "../../import/draft.ts";
import { type Maybe, optional, quoted, statement } from "../../import/statement.ts";
import { mirrorOf } from "../../import/statements/components.ts";
import { clientRole, fixedSetting } from "../../import/statements/values.ts";
import { otherChart } from "./other-chart.ts";
import { parentObstacles, parentOf } from "./parent.ts";
import { claim, doubt, notes, proof } from "./proof.ts";
import { defaultsOf, sharedPlacement, wanted } from "./values.ts";

export const importer: Adopter = {
  kind: "adoption",
  obstacles,
  statements,
  settings: (draft, workload, plain) => [spread(workload), ...stopTimeout(draft, workload, plain)],
  wanted,
  defaultsOf,
  claim,
  doubt,
  notes,
  proof,
};

/** The chart decides the default queue and the names of claims, so its version is never assumed. */
function obstacles(view: View, given: Given): Obstacle[] {
  const { place, chart, workloads, neighbours } = view;
  const foreign = otherChart(view, given);
  if (foreign.length > 0) return foreign;
  const unclear = [...parentObstacles(view, given), ...mistyped(view), ...inMysql(view)];
  if (unclear.length > 0) return unclear;
  const flags = [
    resolvedOf(place.release) === undefined && "--release NAME",
    resolvedOf(place.namespace) === undefined && "--namespace NAME",
    (given.chart ?? chart?.at) === undefined && "--chart VERSION",
  ].filter(Boolean);
  const help = `Pass ${flags.join(" ")}. You can look up the values with \`helm list -A\`.`;
  if (flags.length > 0)
    return [
      {
        what: "Helm values don't say which release, namespace or chart version they're for",
        span: undefined,
        help,
      },
    ];
  const [first, second] = [...workloads, ...neighbours].filter(({ name }) =>
    name.startsWith(pulsarSections[0]),
  );
  const both = `chart ${chart?.text} runs both ${first?.name} and ${second?.name} with these values`;
  return second
    ? [{ what: both, span: first?.at, help: `Check --chart, or turn ${second.name} off.` }]
    : [];
}

/** Charts before 4.1.8 could keep the metadata in MySQL (zilliztech/milvus-helm#33). */
function inMysql({ root, chart }: View): Obstacle[] {
  const section = ["mysql", "externalMysql"].find((one) => flagAt(root, one, "enabled"));
  if (section === undefined || compareVersions(chart?.text ?? "", "4.1.8") >= 0) return [];
  const help =
    "Instead, make a backup and restore it into a new cluster. See `milvusc explain backups`.";
  const span = get(root, section, "enabled")?.at;
  return [{ what: "a cluster file can't store metadata in MySQL", span, help }];
}

function statements(draft: Draft): Maybe[] {
  const { view } = draft;
  const { root, place } = view;
  const client = clientRole(view);
  const parent = parentOf(view, draft.given);
  const port = get(root, "service", "port");
  const mirror = mirrorOf(draft);
  const installation = [
    place.release?.kind === "known" && fixedSetting(draft, "release", place.release),
    place.namespace?.kind === "known" && fixedSetting(draft, "namespace", place.namespace),
    fixedSetting(draft, "chart", view.chart),
    parent !== undefined && statement(`parent ${quoted(parent)}`, root.keyAt),
    settingAt("name-override", get(root, "nameOverride")),
    settingAt("fullname-override", get(root, "fullnameOverride")),
  ];
  return [
    dataCheck(view),
    textAt(port) !== "19530" && optional(settingAt("expose client", port)),
    mirror !== undefined && statement(`registry "docker.io" ${quoted(mirror)}`),
    statement("target helm", undefined, [
      ...installation,
      ...claims(draft),
      service(get(root, "service")),
      ...pairs(`annotate ${client}`, get(root, "service", "annotations")),
      ...pairs(`label ${client}`, get(root, "service", "labels")),
      ingress(view),
      ...identity(get(root, "serviceAccount", "annotations")),
      ...pairs("label deployment roles", get(root, "labels")),
      ...pairs("annotate deployment roles", get(root, "annotations")),
      ...podMetadata(view, { label: "labels", annotate: "annotations" }),
      ...placements(view, sharedPlacement(view)),
      spareGpu(view),
      ...itemsAt(root, "image", "all", "pullSecrets").map((one) =>
        optional(settingAt("pull-secret", one)),
      ),
    ]),
  ];
}

/** A node port that Kubernetes chose has no statement. */
function service(node: YamlNode | undefined): Maybe {
  const type = get(node, "type");
  if (type?.value === "NodePort") return settingAt("service node-port", get(node, "nodePort"));
  if (type?.value !== "LoadBalancer") return undefined;
  const ranges = itemsAt(node, "loadBalancerSourceRanges").map(({ value }) =>
    quoted(String(value)),
  );
  return statement("service load-balancer", type.at, [
    ranges.length > 0 && optional(statement(`source-ranges ${ranges.join(", ")}`)),
  ]);
}

function ingress(view: View): Maybe {
  const node = get(view.root, "ingress");
  const host = get(itemsAt(node, "rules")[0], "host") ?? itemsAt(node, "hosts")[0];
  if (!flagAt(node, "enabled") || host === undefined) return undefined;
  return optional(
    statement(`ingress ${quoted(textAt(host) ?? "")}`, host.at, [
      settingAt("class", get(node, "ingressClassName")),
      settingAt("tls secret", get(itemsAt(node, "tls")[0], "secretName")),
    ]),
  );
}
