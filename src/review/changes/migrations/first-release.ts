/** Finds the pins for a cluster that milvusc 0.1 has built. Their values are read from the old files. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { isSameFamily } from "../../../catalog/products.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import { printText } from "../../../compiler/syntax/print.ts";
import { formatBytes, formatCpu } from "../../../ir/quantity.ts";
import { totalBytes } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import type { Workload } from "../../../view/view.ts";
import { claimedBytes } from "../stores.ts";
import { isDefault, type MigratedCluster, type Pin } from "./pin.ts";

export function firstReleasePins(subject: MigratedCluster): readonly Pin[] {
  // The members decide which components exist, so the other pins wait for the next round.
  const first = memberPins(subject);
  if (first.length > 0) return first;
  const others = [dataNamePins, loginPins, diskPins, sizePins, statefulSetPins].flatMap((find) =>
    find(subject),
  );
  return others.map((pin) => withMembers(pin, subject.deployment));
}

/** Adds the number of members to a pin, because a plain `storage etcd` would replace an inherited `storage etcd(3)`. */
function withMembers(pin: Pin, { dependencies }: Deployment): Pin {
  const [outer, ...inner] = pin.path;
  const count =
    dependencies.find(({ product }) => outer?.[0] === `storage ${product}`)?.members ?? 1;
  return outer && count > 1 ? { ...pin, path: [[outer[0], `(${count})`], ...inner] } : pin;
}

/** The stores that the old files and the program both deploy. */
function deployedStores({ old, deployment }: MigratedCluster) {
  return deployment.dependencies.flatMap((dependency) => {
    const store = old.stores.find(({ product }) => isSameFamily(product, dependency.product));
    const isDeployed = store?.placement === "deployed" && dependency.placement === "deployed";
    return isDeployed ? { store, dependency } : [];
  });
}

function memberPins(subject: MigratedCluster): readonly Pin[] {
  return deployedStores(subject)
    .filter(({ store, dependency }) => store.members !== dependency.members)
    .filter(({ store }) => isDefault(subject, ["dependencies", store.kind, "members"]))
    .map(({ store }) => ({
      path: [[`storage ${store.product}`, `(${store.members})`]],
      why: "data stores would lose replicas and their data",
    }));
}

const dataKeys = [
  ["metadata", "prefix", "metadataPrefix", "etcd.rootPath"],
  ["queue", "channels", "channelPrefix", "msgChannel.chanNamePrefix.cluster"],
] as const;

/** Pins the prefixes of the data. The first release left them to the operator, which uses the name of its resource. */
function dataNamePins(subject: MigratedCluster): readonly Pin[] {
  const { old, deployment, written } = subject;
  return dataKeys.flatMap(([kind, name, field, key]): Pin[] => {
    const value = old.stores.find((store) => store.kind === kind)?.names[name];
    if (value?.kind !== "known" || value.text === deployment.dataNames[field]) return [];
    if (
      !isDefault(subject, ["configuration", key]) ||
      written.deployment.dataNames[field] !== "by-dev"
    )
      return [];
    return [
      { path: [["config"], [key, printText(value.text)]], why: "Milvus would start with no data" },
    ];
  });
}

/** In production, the first release took the login of the object store from the Secret CLUSTER-PRODUCT. */
function loginPins(subject: MigratedCluster): readonly Pin[] {
  const { name, secrets } = subject.deployment;
  return deployedStores(subject).flatMap(({ store: { kind, product, login } }): Pin[] => {
    const secret = `${name}-${product}`;
    if (login?.user?.kind !== "symbolic" || secrets.some((one) => one.name === secret)) return [];
    if (!isDefault(subject, ["dependencies", kind, "credentials"])) return [];
    const path = [[`storage ${product}`], ["credentials", `secret ${printText(secret)}`]] as const;
    return [{ path, why: `the credentials of ${product} would be reset to the public defaults` }];
  });
}

interface SizedStatement {
  /** The statement whose block has the sizes. */
  readonly statement: string;
  readonly components: readonly Component[];
  readonly workloads: readonly Workload[];
  /** Whether the program leaves this size to the defaults. */
  isLeftToDefault(...value: ["volumes"] | ["requirements", "cpu" | "memory"]): boolean;
}

function sizedStatementsOf(subject: MigratedCluster): readonly SizedStatement[] {
  const { old, deployment, written } = subject;
  return [...Map.groupBy(deployment.components, ({ group }) => group)].map(
    ([group, components]) => {
      const isStore = deployment.dependencies.some(({ product }) => product === group);
      const names = written.deployment.components.flatMap((one) =>
        one.group === group ? one.name : [],
      );
      return {
        statement: isStore ? `storage ${group}` : group,
        components,
        workloads: old.workloads.filter(
          ({ product, component, isTask }) => !isTask && (isStore ? product : component) === group,
        ),
        isLeftToDefault: (...value) =>
          names.every(
            (name) =>
              (written.origins.get(["components", name, ...value])?.kind ?? "default") ===
              "default",
          ),
      };
    },
  );
}

const gibibyte = 2 ** 30;

function diskPins(subject: MigratedCluster): readonly Pin[] {
  const why = "PVCs would change size";
  return sizedStatementsOf(subject).flatMap(
    ({ statement, components, workloads, isLeftToDefault }) => {
      const pin = (word: string, bytes: number): Pin => ({
        path: [[statement], [word, formatBytes(bytes)]],
        why,
      });
      const planned = (some: readonly Component[]) =>
        totalBytes(some.flatMap(({ volumes }) => volumes).filter(({ persistent }) => persistent));
      // The ZooKeeper of Pulsar has a size of its own.
      const zookeeper = claimedBytes(workloads, /zookeeper$/);
      const plannedZookeeper = planned(components.filter(({ role }) => role === "zookeeper"));
      const [old, now] = [
        claimedBytes(workloads) - zookeeper,
        planned(components) - plannedZookeeper,
      ];
      if (old === 0 || now === 0 || old === now) return [];
      if (plannedZookeeper === 0) return isLeftToDefault("volumes") ? [pin("disk", old)] : [];
      // A bookie's claim holds `disk` and the journal. The journal had 5Gi if ZooKeeper's claim had, and else 50Gi.
      const journal = (zookeeper === 5 * gibibyte ? 5 : 50) * gibibyte;
      return [
        ...(isLeftToDefault("volumes") && old > journal ? [pin("disk", old - journal)] : []),
        ...(zookeeper === plannedZookeeper
          ? []
          : [pin("journal-disk", journal), pin("zookeeper-disk", zookeeper)]),
      ];
    },
  );
}

const quantities = [
  ["cpu", 1000, formatCpu],
  ["memory", 1, formatBytes],
] as const;

/** Pins CPU and memory. Pulsar's processes now share one size: the smallest old request and the largest old limit. */
function sizePins(subject: MigratedCluster): readonly Pin[] {
  if (subject.deployment.environment !== "production") return [];
  return sizedStatementsOf(subject).flatMap(
    ({ statement, components, workloads, isLeftToDefault }) =>
      quantities.flatMap(([name, factor, format]): Pin[] => {
        const amount = (side: "requests" | "limits", pick: (...all: number[]) => number) => {
          const all = workloads
            .map((one) => Math.round(Number(one[side][name]?.text) * factor))
            .filter((one) => one > 0);
          return all.length === 0 ? undefined : pick(...all);
        };
        const [request, limit] = [amount("requests", Math.min), amount("limits", Math.max)];
        const now = components[0]?.requirements[name];
        const isSameSize =
          (request ?? now?.request) === now?.request && (limit ?? now?.limit) === now?.limit;
        if (isSameSize || !isLeftToDefault("requirements", name)) return [];
        const ends = [request, limit].map((one) => (one === undefined ? "" : format(one)));
        const path = [[statement], [name, [...new Set(ends)].join("..")]] as const;
        return [{ path, why: "your production cluster would shrink to the small default sizes" }];
      }),
  );
}

/** Turns off the fields that later releases added to StatefulSets, because Kubernetes refuses to change them. */
function statefulSetPins({ old, deployment }: MigratedCluster): readonly Pin[] {
  const isOrdered = ({ product, fixed }: Workload) =>
    product === "milvus" &&
    "serviceName" in fieldsOf(fixed) &&
    !("podManagementPolicy" in fieldsOf(fixed));
  const hasClaims = ({ fixed }: Workload) =>
    listOf(fieldsOf(fixed).volumeClaimTemplates).length > 0;
  const settings: readonly Level[] = [
    ...(old.workloads.some(hasClaims) ? [["claim-protection", "off"] as const] : []),
    ...(old.workloads.some(isOrdered) ? [["pod-management", "ordered"] as const] : []),
  ];
  return settings
    .filter(([word]) => !deployment.targets[old.target]?.some(({ name }) => name === word))
    .map((setting) => ({
      path: [[`target ${old.target}`], setting],
      why: "Kubernetes would refuse to update the StatefulSets",
    }));
}
