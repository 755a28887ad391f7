/**
 * Names the Deployments and StatefulSets that a cluster's files make, as `deployment/NAME`. Scripts stop and delete no
 * others. Labels would not do: an application in the same release has them too, and people copy them.
 */

import { listed } from "../../../base/text/lists.ts";
import { shellWord } from "../../../base/text/shell.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { fullName } from "../../../view/kubernetes/subcharts.ts";
import { textAt } from "../../../view/node.ts";
import { known } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { isMilvus, kubectl, objectOf } from "./workloads.ts";

export interface OwnWorkloads {
  /** What stops with Milvus. With the operator, `milvus/NAME` stands for all that this resource owns. */
  readonly milvus: readonly string[];
  readonly stores: readonly string[];
}

/** The workloads that any of the views has. */
export function ownWorkloads(...views: readonly View[]): OwnWorkloads {
  const all = views.map(workloadsOf);
  return {
    milvus: [...new Set(all.flatMap(({ milvus }) => milvus))],
    stores: [...new Set(all.flatMap(({ stores }) => stores))],
  };
}

/** Like `ownWorkloads`, as one list. */
export function ownNames(...views: readonly View[]): readonly string[] {
  const { milvus, stores } = ownWorkloads(...views);
  return [...milvus, ...stores];
}

/** Returns the command that deletes all pods of a store's StatefulSet. */
export function restartTogether(view: View, store: Workload): string | undefined {
  const [kind, name] = workloadsOf({ ...view, workloads: [store] }).stores[0]?.split("/") ?? [];
  if (kind !== "statefulset") return undefined;

  const first = Number(store.firstOrdinal?.text ?? 0);
  const pods = Array.from({ length: store.count }, (_, index) => `${name}-${first + index}`);
  return `${kubectl(view)} delete pod ${pods.map(shellWord).join(" ")} --ignore-not-found`;
}

/** The names for a sentence. */
export function shownWorkloads(names: readonly string[]): string {
  return listed(names.map((name) => name.replace(/^milvus\/.*/, "the Deployments of $&")));
}

/** The Deployments of one role in the Milvus chart: one for each resource group, if there are any. */
export function chartDeployments(view: View, role: string): readonly string[] {
  const groups = view.workloads.find(({ component }) => component === role)?.groups ?? [];
  const ends = groups.length === 0 ? [role] : groups.map(({ name }) => `${role}-${name}`);
  return ends.map((end) => `deployment/${chartPrefix(view)}-${end}`);
}

function workloadsOf(view: View): OwnWorkloads {
  if (view.values === undefined) return inManifests(view);

  const release = view.place.release?.text ?? "";
  if (textAt(view.root, "kind") === "Milvus")
    return {
      milvus: [`milvus/${release}`],
      stores: view.workloads.flatMap((store) => inSubchart(store, `${release}-${store.product}`)),
    };

  return {
    milvus: inMilvusChart(view),
    stores: view.workloads.flatMap((store) => inSubchart(store, release)),
  };
}

function inManifests({ workloads }: View): OwnWorkloads {
  const lasting = workloads.filter((workload) =>
    ["Deployment", "StatefulSet"].includes(objectOf(workload).kind),
  );
  const nameOf = (workload: Workload): string => {
    const { kind, name } = objectOf(workload);
    return `${kind.toLowerCase()}/${name}`;
  };
  return {
    milvus: lasting.filter(isMilvus).map(nameOf),
    stores: lasting.filter((workload) => !isMilvus(workload)).map(nameOf),
  };
}

function chartPrefix({ values, place }: View): string {
  const release = place.release ?? known("");
  return (values ? fullName(values, release, "milvus") : release).text;
}

/** The chart's own templates: the roles, Attu, cdc and Woodpecker. */
function inMilvusChart(view: View): readonly string[] {
  const components = view.workloads
    .filter((workload) => isMilvus(workload) || workload.product === "attu")
    .map(({ component }) => component);
  const cdc = view.values?.isOn("cdc", "enabled") ? ["cdc"] : [];
  const hasWoodpecker = view.workloads.some(({ product }) => product === "woodpecker");

  return [
    ...[...components, ...cdc].flatMap((component) => chartDeployments(view, component)),
    ...(hasWoodpecker ? [`statefulset/${chartPrefix(view)}-woodpecker`] : []),
  ];
}

function inSubchart({ product = "", values }: Workload, release: string): readonly string[] {
  if (values === undefined) return [];
  const name = fullName(values, known(release), product).text;

  switch (product) {
    case "etcd":
      return [`statefulset/${name}`];
    case "minio":
      return [
        `${values.value("mode")?.text === "distributed" ? "statefulset" : "deployment"}/${name}`,
      ];
    case "kafka": {
      const zookeeper = fullName(values.part("zookeeper"), known(release), "zookeeper").text;
      const names = values.isOn("zookeeper", "enabled") ? [name, zookeeper] : [name];
      return names.map((statefulSet) => `statefulset/${statefulSet}`);
    }
    case "pulsar":
      return pulsarComponents(values).map((component) => `statefulset/${name}-${component}`);
    default:
      return [];
  }
}

/** The sections of Pulsar's values, and the default end of each StatefulSet's name. */
const pulsarSections = {
  zookeeper: "zookeeper",
  bookkeeper: "bookie",
  autorecovery: "recovery",
  broker: "broker",
  proxy: "proxy",
};

function pulsarComponents(values: Section): readonly string[] {
  return Object.entries(pulsarSections)
    .filter(([section]) => values.value("components", section)?.text !== "false")
    .map(([section, component]) => values.value(section, "component")?.text ?? component);
}
