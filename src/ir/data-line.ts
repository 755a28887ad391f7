/**
 * The "data line" summarizes where a cluster stores its data: `etcd(1)/by-dev minio(1)/a-bucket/files rocksmq`.
 * A changed line means that Milvus will not find its existing data.
 * Keep the format stable, because deployed clusters store this line.
 */
import { externalOf } from "./queries.ts";
import type { Dependency, Deployment, Template, TemplatePart } from "./schema.ts";

export function dataLine(deployment: Deployment): string {
  return deployment.dependencies
    .map((dependency) => {
      const names = namesOf(deployment, dependency).map(templateText);
      return visible([storeOf(deployment, dependency), ...names].join("/"));
    })
    .join(" ");
}

const contents = { metadata: "metadata", objects: "objects", queue: "messages" };

/** The data line in words, for a header: `metadata in etcd under by-dev; objects in …`. */
export function dataSentence(deployment: Deployment): string {
  const clauses = deployment.dependencies.map((dependency) => {
    const store = `${contents[dependency.kind]} in ${describeStore(deployment, dependency)}`;
    const names = namesOf(deployment, dependency).map(templateText);
    return names.length === 0 ? store : `${store} under ${visible(names.join("/"))}`;
  });

  return clauses.join("; ");
}

/** `etcd (3 members)`, `rocksmq` or `s3 at s3.example.com:443`. */
function describeStore(deployment: Deployment, dependency: Dependency): string {
  const { kind, product, placement, members } = dependency;
  if (placement === "external")
    return storeOf(deployment, dependency).split("@").map(visible).join(" at ");

  const details = [
    ...(members > 1 ? [`${members} ${kind === "metadata" ? "members" : "replicas"}`] : []),
    ...(isDiskOff(deployment, dependency) ? ["no disk"] : []),
  ];
  return details.length === 0 ? product : `${product} (${details.join(", ")})`;
}

/** Percent-encodes whitespace (the separator between stores) and control characters (invalid in comments). */
function visible(text: string): string {
  return text.replace(/[\s\p{C}]/gu, (character) => {
    const code = (character.codePointAt(0) as number).toString(16).toUpperCase();
    return `%${code.padStart(2, "0")}`;
  });
}

/** Like `dataLine`, but without external addresses, so that the data check accepts a store that has moved. */
export function storedData(deployment: Deployment): string {
  return dataLine(asRecorded(deployment)).replace(/@[^/ ]+/g, "");
}

/** `storedData` with references in place of their names, so that the data check compares values. */
export function storedValues(deployment: Deployment): Template {
  return deployment.dependencies.flatMap((dependency, at) => [
    `${at === 0 ? "" : " "}${storeOf(deployment, dependency).replace(/@.*/, "")}`,
    ...namesOf(asRecorded(deployment), dependency, "").flatMap((name) => ["/", name].flat()),
  ]);
}

function asRecorded(deployment: Deployment): Deployment {
  const { dataNames } = deployment;
  return { ...deployment, dataNames: { ...dataNames, ...dataNames.recorded } };
}

/** Whether this deployment stores any data itself. */
export function hasOwnData({ dependencies }: Deployment): boolean {
  return dependencies.some(({ placement }) => placement !== "external");
}

/** Formats one store for the data line: `etcd(3)`, `rocksmq` or `s3@s3.example.com:443`. */
function storeOf(deployment: Deployment, dependency: Dependency): string {
  const { kind, product, placement, members } = dependency;
  if (placement === "external") {
    // Use only the first address. The rest are members of the same store, which may come and go.
    const address = externalOf(deployment, kind)?.addresses[0];
    if (address === undefined) return product;
    // The port of a queue is left out, because it changes when TLS is switched on.
    return `${product}@${address.host}${kind === "queue" ? "" : `:${address.port}`}`;
  }
  const details = [
    // Include the member count: if it changes, the store starts empty or refuses to start.
    ...(placement === "deployed" ? [String(members)] : []),
    ...(isDiskOff(deployment, dependency) ? ["disk-off"] : []),
  ];
  return details.length === 0 ? product : `${product}(${details.join(",")})`;
}

/** Whether the data is lost with the container, because `disk` is off. */
function isDiskOff({ components }: Deployment, { product, placement }: Dependency): boolean {
  // Embedded Woodpecker writes to the object store, so it needs no disk.
  if (placement === "inside" && product === "woodpecker") return false;
  const owner = placement === "inside" ? "milvus" : product;
  const owners = components.filter((component) => component.product === owner);
  return !owners.some(({ volumes }) => volumes.some(({ persistent }) => persistent));
}

/** The channel prefix is left out if it is `usual`. */
function namesOf(
  { dataNames }: Deployment,
  { kind, placement }: Dependency,
  usual = dataNames.metadataPrefix,
): readonly Template[] {
  const { metadataPrefix, bucket, objectPrefix, channelPrefix } = dataNames;
  const others = (dataNames.others ?? []).flatMap((one) => (one.kind === kind ? [one.value] : []));
  if (kind === "metadata") return [metadataPrefix, ...others];
  // `storage local` has no bucket.
  if (kind === "objects")
    return placement === "inside" ? others : [bucket, objectPrefix, ...others];
  const isUsual = others.length === 0 && templateText(channelPrefix) === templateText(usual);
  return isUsual ? [] : [channelPrefix, ...others];
}

function templateText(template: Template): string {
  if (typeof template === "string") return template;
  return template.map((part) => (typeof part === "string" ? part : nameOf(part))).join("");
}

/** A placeholder for a value that is only known at run time: `$VARIABLE` or `$secret.key`. */
function nameOf(part: TemplatePart): string {
  if (part.kind === "environment") return `$${part.variable}`;
  return part.kind === "secret" ? `$${part.secret}.${part.key}` : `$${part.kind}`;
}
