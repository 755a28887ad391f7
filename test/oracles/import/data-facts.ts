/** What decides about data, as Compose and Helm see it. None of this uses the readers of milvusc. */
import { parse, parseAllDocuments } from "yaml";

interface Service {
  image?: string;
  volumes?: { type: string; source: string; target: string }[];
}

/** `IMAGE SOURCE` for each data mount in the output of `docker compose config --format json`. */
export function dataMounts(json: string): string[] {
  const { services, volumes = {} } = JSON.parse(json);
  const all = Object.entries<Service>(services)
    .filter(([name]) => !/^data-check|-(?:owner|chown)$/.test(name))
    .filter(([, { image = "" }]) => /\/(?:milvus|etcd|minio|pulsar)(?::|$)/.test(image))
    .flatMap(([, { image, volumes: mounts = [] }]) =>
      mounts
        .filter(({ source, target }) => source && !/^\/(?:milvus\/configs|data-check)/.test(target))
        .map(({ type, source }) => `${image} ${type === "volume" ? volumes[source].name : source}`),
    );
  return [...new Set(all)].sort();
}

const keys = [
  "etcd.rootPath",
  "minio.bucketName",
  "minio.rootPath",
  "msgChannel.chanNamePrefix.cluster",
];
const reduced = (name: string) => name.toLowerCase().replace(/[._]/g, "");

/** Claims, selectors, members, bucket and prefixes in the output of `helm template`. */
export function releaseFacts(rendered: string): Record<string, unknown> {
  const objects = parseAllDocuments(rendered, { uniqueKeys: false }).flatMap(
    (one) => one.toJS() ?? [],
  );
  const facts: Record<string, unknown> = {};
  const files = objects.find(({ data }) => data?.["default.yaml"]).data;
  const layers = ["user.yaml", "default.yaml"].map((name) =>
    parse(files[name] ?? "", { uniqueKeys: false }),
  );
  for (const { kind, metadata, spec } of objects) {
    const name = `${kind} ${metadata.name}`;
    if (kind === "PersistentVolumeClaim") facts[name] = spec;
    if (kind === "StatefulSet" && spec.volumeClaimTemplates)
      facts[name] = [
        spec.replicas,
        spec.selector,
        spec.serviceName,
        spec.podManagementPolicy,
        spec.volumeClaimTemplates,
      ];
    if (kind !== "Deployment") continue;
    const { containers, volumes = [] } = spec.template.spec;
    const claims = (volumes ?? []).flatMap(
      (one: Record<string, object>) => one.persistentVolumeClaim ?? [],
    );
    facts[name] = [spec.selector, claims];
    if (!/-(?:standalone|datanode)$/.test(name)) continue;
    const variables: { name: string; value: string }[] = containers[0].env ?? [];
    for (const key of keys) {
      const values = layers.map((layer) => key.split(".").reduce((at, part) => at?.[part], layer));
      const set = variables.find((one) => reduced(one.name) === reduced(key));
      facts[key] = (set ? set.value : values.find((one) => one !== undefined)) ?? "";
    }
  }
  return facts;
}
