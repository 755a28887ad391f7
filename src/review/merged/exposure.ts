/** Who can reach Milvus: the type of its Service, and its Ingress. */
import { readSettings } from "../../../targets/shared/kubernetes/settings.ts";
import type { IrPath } from "../../ir/origins.ts";
import { clientPublications } from "../../ir/queries.ts";
import { flowText, type KeyPath } from "../../ir/value-keys.ts";
import { spanOfNode } from "../../view/node.ts";
import type { View } from "../../view/view.ts";
import { clientRoleOf, type Difference, type StatedAndMerged } from "./difference.ts";

interface Field {
  readonly subject: string;
  readonly setting: "service" | "ingress";
  readonly path: KeyPath;
  /** What counts if nothing is written. Without it, the program may leave the field to the own values. */
  readonly usual?: string;
}

function fieldsOf(view: View): readonly Field[] {
  const type = {
    subject: "the Service type",
    setting: "service",
    usual: "ClusterIP",
  } as const;
  const hosts = { subject: "the Ingress host", setting: "ingress" } as const;
  const tls = { subject: "the Ingress's TLS configuration", setting: "ingress" } as const;

  if (view.chart === undefined) {
    const role = ["components", clientRoleOf(view)?.name ?? ""];
    return [
      { ...type, path: [...role, "serviceType"] },
      { ...hosts, path: [...role, "ingress", "hosts"], usual: "not set" },
      { ...tls, path: [...role, "ingress", "tlsSecretRefs"] },
    ];
  }
  return [
    { ...type, path: ["service", "type"] },
    { subject: "the node port", setting: "service", path: ["service", "nodePort"] },
    {
      subject: "`source-ranges`",
      setting: "service",
      path: ["service", "loadBalancerSourceRanges"],
    },
    {
      subject: "ingress.enabled",
      setting: "ingress",
      path: ["ingress", "enabled"],
      usual: "false",
    },
    { ...hosts, path: ["ingress", "rules"] },
    { ...tls, path: ["ingress", "tls"] },
  ];
}

export function exposureDifferences(comparison: StatedAndMerged): readonly Difference[] {
  const { stated, merged } = comparison;

  return fieldsOf(merged).flatMap(({ subject, setting, path, usual }) => {
    const statement = statementFor(setting, comparison);
    const wanted = textAt(stated, path) ?? usual;
    const deployed = textAt(merged, path) ?? usual ?? "not set";
    if (statement === undefined || wanted === undefined || wanted === deployed) return [];

    const node = merged.values?.take(...path);
    const at = node && (node.keyAt ?? spanOfNode(node));
    return { subject, stated: wanted, deployed, isVital: true, statement, at };
  });
}

/** Undefined if the program leaves this to the own values. `expose client off` speaks for both settings. */
function statementFor(
  setting: Field["setting"],
  { deployment, origins, merged }: StatedAndMerged,
): IrPath | undefined {
  const path = readSettings(deployment, merged.target).pathOf(setting);
  if (origins.spanOf(path) !== undefined) return path;

  const isClosed = clientPublications(deployment).length === 0;
  return isClosed ? ["publications", `${clientRoleOf(merged)?.component}.client`] : undefined;
}

function textAt({ values }: View, path: KeyPath): string | undefined {
  const node = values?.take(...path);
  if (node?.fields === undefined && node?.items === undefined) return values?.value(...path)?.text;
  return Object.keys(node.value as object).length === 0 ? undefined : flowText(sorted(node.value));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!(value instanceof Object)) return value;
  const keys = Object.keys(value).toSorted();
  return Object.fromEntries(keys.map((key) => [key, sorted(Reflect.get(value, key))]));
}
