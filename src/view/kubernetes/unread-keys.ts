/** Finds the keys of values that no template reads. */
import { suggest } from "../../base/diagnostics/suggest.ts";
import { entriesAt, flagAt, type YamlNode } from "../node.ts";
import type { Ignored } from "../view.ts";

type Path = readonly string[];

export interface Keys {
  readonly reads: (...path: Path) => boolean;
  readonly keysAt: (...path: Path) => Path;
}

/** The outermost such keys. Empty values and sections that are off ask for nothing. Some keys only hold an anchor. */
export function unreadKeys(
  node: YamlNode | undefined,
  keys: Keys,
  path: Path = [],
): readonly Ignored[] {
  return entriesAt(node).flatMap(([key, one]) => {
    const own = [...path, key];
    if (isEmpty(one) || /^(?:x-|[_.])/.test(key)) return [];
    const isOff = flagAt(one, "enabled") === false && keys.reads(...own, "enabled");
    // Whoever turns a store off may well describe the external one in the same section.
    const counts = ({ path: inner }: Ignored) =>
      !isOff || inner[own.length]?.startsWith("external");
    if (keys.reads(...own)) return unreadKeys(one, keys, own).filter(counts);
    if (hasAnchor(one)) return [];
    // Short words are near to each other by chance.
    const near = key.length > 5 ? suggest(key, keys.keysAt(...path))?.name : undefined;
    const meant =
      spellings(own, one).find((other) => keys.reads(...other)) ??
      (near ? [...path, near] : undefined);
    return { path: own, at: one.keyAt ?? one.at, meant: meant?.join(".") };
  });
}

function hasAnchor({ at, keyAt = at }: YamlNode): boolean {
  return /^: +&/.test(at.source.text.slice(keyAt.end, at.start));
}

export function isEmpty({ value, items, fields }: YamlNode): boolean {
  return value === null || value === "" || (items?.length ?? fields?.size) === 0;
}

/** What other charts call the same thing. */
const synonyms = [
  ["replicas", "replicaCount"],
  ["storageClass", "storageClassName"],
  ["extraEnv", "extraEnvVars", "env"],
  ["accessKey", "rootUser", "accessKeyID", "accessKeyId"],
  ["secretKey", "rootPassword", "secretAccessKey"],
  ["bucketName", "bucket"],
  ["host", "endpoint", "address"],
  ["hpa", "autoscaling"],
  ["rules", "hosts"],
  ["ingressClassName", "className"],
];

const externalSections: Readonly<Record<string, string>> = {
  etcd: "externalEtcd",
  minio: "externalS3",
  kafka: "externalKafka",
  pulsar: "externalPulsar",
  pulsarv3: "externalPulsar",
};

function spellings(path: Path, { fields }: YamlNode): readonly Path[] {
  const [above, key = ""] = [path.slice(0, -1), path.at(-1)];
  const others = synonyms.find((names) => names.includes(key)) ?? [key];
  const isTop = above.length === 0;
  return [
    ...others.flatMap((name) =>
      [[], ["all"], ["persistentVolumeClaim"]].map((step) => [...above, ...step, name]),
    ),
    [...above, key.replace(/Coord$/, "Coordinator")],
    ...(key.startsWith("external") ? [[externalSections[above[0] ?? ""] ?? key]] : []),
    ...(isTop && fields ? [["standalone", key]] : []),
  ];
}
