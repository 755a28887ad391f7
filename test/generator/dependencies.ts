/** Metadata, objects and queue: deployed or external, as version and mode support them. */
import * as fc from "fast-check";
import type { DependencyKind, Product } from "../../src/catalog/catalog.ts";
import { products } from "../../src/catalog/products.ts";
import { hasFeature, isAtLeast } from "../../src/catalog/version.ts";
import { type Choice, type Draw, die, type Head, maybe, pick, rarely } from "./facts.ts";
import { credentials, dependencySettings, type Owner } from "./settings.ts";
import { type Entry, entry, type Item, quoted, withBlock } from "./tree.ts";
import type { Turn } from "./turns.ts";

export interface Dependency {
  readonly product: Product;
  /** The number of members. 0 for external dependencies and those inside Milvus. */
  readonly count: number;
  readonly place: "deployed" | "inside" | "external";
  readonly entry: Entry;
}

export interface Dependencies {
  readonly metadata?: Dependency;
  readonly objects?: Dependency;
  readonly queue?: Dependency;
}

interface Form {
  readonly product: Product;
  readonly count: number;
}

const counts = [1, 3, 4, 5, 2];

/** Whether woodpecker inside Milvus exits if the object store has no conditional writes. */
function needsConditionalWrites(version: string): boolean {
  return isAtLeast(version, "2.6.0") && !hasFeature(version, "etcdLocks");
}

/** All forms in which a product can be deployed in this cluster. */
function deployable(kind: DependencyKind, head: Head): readonly Form[] {
  const { mode, milvusVersion, environment } = head;
  return products
    .filter((product) => product.kind === kind && product.externalOnly !== true)
    .flatMap((product): Form[] => {
      const { least, most } = product.members;
      const within = counts.filter((count) => count >= least && count <= most);
      return [...(product.inside ? [0] : []), ...within].map((count) => ({ product, count }));
    })
    .filter(({ product, count }) => product.supports({ version: milvusVersion, mode, count }))
    .filter(({ product, count }) => isWise(kind, product, count, environment, mode));
}

/** Avoids what rules warn about: an even number of members that vote, and single members in production. */
function isWise(
  kind: DependencyKind,
  product: Product,
  count: number,
  environment: Head["environment"],
  mode: Head["mode"],
): boolean {
  if (kind !== "objects" && count > 0 && count % 2 === 0) return product.name === "woodpecker";
  if (environment !== "production") return true;
  if (count === 0) return product.name === "woodpecker" || product.name === "rocksmq";
  if (mode === "standalone") return true;
  return kind === "objects" ? count >= 4 : count >= 3;
}

interface Desired {
  readonly form: number;
  readonly settings: Draw<Owner, readonly Entry[]>;
  readonly credentials: Draw<Head, readonly Entry[]>;
  readonly external: Draw<Head, readonly Entry[]> | undefined;
  /** Undefined for any product. */
  readonly product?: string;
}

const deployed = {
  form: die,
  settings: dependencySettings,
  credentials: maybe(credentials, 3),
};

const adapted = (external: Choice<Head>, isExternal = false): fc.Arbitrary<Desired | undefined> =>
  rarely(
    fc.record({ ...deployed, external: rarely(external, isExternal ? 1 : 3) }),
    isExternal ? 1 : 2,
  );

/** With two endpoints, all clusters of a program share the store. */
const endpoints = (name: string, port: number, cluster: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) =>
    quoted(
      count === 2
        ? `10.0.0.${index + 5}:${port}`
        : `${name}-${index}.${cluster}.example.com:${port}`,
    ),
  );

/** An `external` statement. The kind is written before the first address, and the settings after the last one. */
function outside(kind: string, addresses: readonly string[], block: readonly Entry[]): Entry {
  const items = addresses.map((address, index): Item => {
    const values = index === 0 ? [kind, address] : [address];
    return index === addresses.length - 1 && block.length > 0 ? { values, block } : { values };
  });
  return { name: "external", items };
}

const settingsOf = (...settings: readonly [string, string][]) =>
  fc.subarray([...settings]).map((chosen) => chosen.map(([name, value]) => entry(name, value)));

const secret = (cluster: string, name: string) =>
  entry("credentials", "secret", quoted(`${cluster}-${name}`));

const externalMetadata = (turn: Turn): Choice<Head> =>
  fc
    .tuple(
      turn.words.includes("external") ? fc.constant(2) : fc.constantFrom(1, 2, 3),
      fc.boolean(),
      fc.boolean(),
    )
    .map(([count, isSecure, hasSecret]) => ({ name, milvusVersion }: Head) => [
      outside("etcd", endpoints("etcd", 2379, name, count), [
        ...(turn.words.includes("root-path") ? [] : [entry("root-path", quoted(`of-${name}`))]),
        ...(isSecure
          ? [withBlock("tls", ["on"], [entry("certificate", "secret", quoted(`${name}-etcd-tls`))])]
          : []),
        ...(hasSecret && hasFeature(milvusVersion, "etcdLogin") ? [secret(name, "etcd")] : []),
      ]),
    ]);

const externalObjects: Choice<Head> = fc
  .tuple(die, settingsOf(["region", '"eu-central-1"'], ["tls", "on"]), maybe(credentials, 2))
  .map(([form, settings, draw]) => (head: Head) => {
    const { mode, milvusVersion, name } = head;
    const kinds = products.filter(
      (product) =>
        product.kind === "objects" &&
        product.external !== undefined &&
        product.supports({ version: milvusVersion, mode, count: 0 }) &&
        (product.name === "s3" || !needsConditionalWrites(milvusVersion)),
    );
    const kind = pick(kinds, form).name;
    const address =
      kind === "azure" ? "account.blob.core.windows.net:443" : "objects.example.com:443";
    return [
      outside(
        kind,
        [quoted(address)],
        [entry("bucket", quoted(`bucket-${name}`)), ...settings, ...draw(head)],
      ),
    ];
  });

const externalQueue: Choice<Head> = fc
  .tuple(fc.constantFrom("kafka", "pulsar"), fc.constantFrom(1, 2, 3), fc.boolean(), fc.boolean())
  .map(([kind, count, isSecure, hasSecret]) => ({ name, milvusVersion }: Head) => {
    if (kind === "pulsar") {
      const scheme = isSecure ? "pulsar+ssl" : "pulsar";
      const settings = [entry("tenant", quoted(`tenant-${name}`)), entry("namespace", '"milvus"')];
      const port = isSecure ? 6651 : 6650;
      const address = quoted(`${scheme}://pulsar.${name}.example.com:${port}`);
      return [outside("pulsar", [address], hasSecret ? settings : settings.slice(0, 1))];
    }
    const settings = [entry("root-path", quoted(`of-${name}`))];
    const ca =
      count === 3 && isAtLeast(milvusVersion, "2.4.0") ? [entry("ca", "secret", "corp")] : [];
    if (isSecure) settings.push(withBlock("tls", ["on"], ca));
    if (hasSecret) settings.push(secret(name, "kafka"));
    if (hasSecret && count > 1) settings.push(entry("sasl", "SCRAM-SHA-512"));
    return [outside("kafka", endpoints("kafka", isSecure ? 9093 : 9092, name, count), settings)];
  });

/** The login that an object store needs in production, where default credentials are an error. */
function neededLogin({ environment, name }: Head): readonly Entry[] {
  return environment === "production" ? [secret(name, "objects")] : [];
}

/** The desired product in a form that this cluster supports. */
function settle(
  kind: DependencyKind,
  choice: Desired | undefined,
  head: Head & { readonly isSized: boolean },
): Dependency | undefined {
  // No statement: the cluster uses the default product.
  if (choice === undefined) return undefined;
  const outside = choice.external?.(head)[0];
  if (outside !== undefined) {
    const name = outside.items[0]?.values[0];
    const product = products.find((one) => one.name === name) as Product;
    return { product, count: 0, place: "external", entry: outside };
  }
  const forms = deployable(kind, head).filter(
    ({ product }) => choice.product === undefined || product.name === choice.product,
  );
  const { product, count } = pick(forms, choice.form);
  const settings = count === 0 ? [] : choice.settings({ ...head, component: product.name });
  const access = product.wellKnownCredentials === undefined ? undefined : choice.credentials(head);
  const own = (product.ownSettings?.(count) ?? [])
    .filter((_, index) => (choice.form >> index) % 4 === 1)
    .map((name) => entry(name, { "cluster-name": "first", heal: "on" }[name] ?? "10Gi"));
  const block = [
    ...settings,
    ...own,
    ...(access?.length === 0 ? neededLogin(head) : (access ?? [])),
  ];
  const item: Item = {
    values: [count > 1 ? `${product.name}(${count})` : product.name],
    ...(block.length === 0 ? {} : { block }),
  };
  const place = count === 0 ? "inside" : "deployed";
  return { product, count, place, entry: { name: "storage", items: [item] } };
}

export const dependencies = (
  turn: Turn,
): Choice<Head & { readonly isSized: boolean }, Dependencies> =>
  fc
    .tuple(
      adapted(externalMetadata(turn), turn.words.includes("external")),
      adapted(externalObjects),
      turn.queue === undefined
        ? adapted(externalQueue)
        : fc.record({ ...deployed, product: fc.constant(turn.queue) }),
    )
    .map(([metadata, objects, queue]) => (head) => {
      const chosen = {
        metadata: settle("metadata", metadata, head),
        objects: settle("objects", objects, head),
        queue: settle("queue", queue, head),
      };
      const legal = together(
        Object.fromEntries(
          Object.entries(chosen).filter(([, value]) => value !== undefined),
        ) as Dependencies,
        head,
      );
      return legal.objects === undefined
        ? { ...legal, ...neededObjects(head) }
        : withNeededChoices(legal, legal.objects, head);
    });

/** Woodpecker on a replicated object store has no defaults, so the queue, `sync` and `heal` must be written. */
function withNeededChoices(chosen: Dependencies, objects: Dependency, head: Head): Dependencies {
  const queueName = chosen.queue?.product.name ?? head.line.defaultQueue[head.mode];
  if (queueName !== "woodpecker" || objects.count < 2) return chosen;

  const settings = ["sync", ...(objects.product.ownSettings?.(objects.count) ?? [])];
  const items = objects.entry.items.map(({ block = [], ...item }) => ({
    ...item,
    block: [
      ...block,
      ...settings
        .filter((setting) => block.every(({ name }) => name !== setting))
        .map((setting) => entry(setting, setting === "sync" ? "on" : "off")),
    ],
  }));
  const queue: Dependency = chosen.queue ?? {
    product: products.find(({ name }) => name === queueName) as Product,
    count: 0,
    place: "inside",
    entry: entry("storage", queueName),
  };
  return { ...chosen, queue, objects: { ...objects, entry: { ...objects.entry, items } } };
}

/** In production, adds a statement for the default object store, because its login must be written. */
function neededObjects(head: Head): Dependencies {
  const block = neededLogin(head);
  const product = products.find(({ name }) => name === "minio") as Product;
  if (block.length === 0) return {};
  const entry: Entry = { name: "storage", items: [{ values: ["minio"], block }] };
  return { objects: { product, count: 1, place: "deployed", entry } };
}

/** Leaves out object stores that the queue does not support. */
function together(chosen: Dependencies, { line, mode, milvusVersion }: Head): Dependencies {
  const queue = chosen.queue?.product.name ?? line.defaultQueue[mode];
  const objects = chosen.objects?.product.name ?? "minio";
  const { objects: _, ...withoutObjects } = chosen;
  if (objects === "local" && queue !== "rocksmq" && queue !== "woodpecker") return withoutObjects;
  const isWritable = ["minio", "s3", "local"].includes(objects);
  if (queue === "woodpecker" && needsConditionalWrites(milvusVersion) && !isWritable)
    return withoutObjects;
  // Woodpecker's start script does not support TLS, which external stores of this generator have.
  if (
    queue === "woodpecker" &&
    chosen.queue?.place === "deployed" &&
    chosen.objects?.place === "external"
  )
    return withoutObjects;
  return chosen;
}
