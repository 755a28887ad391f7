/** Selects the metadata store, object store and message queue: as written, or the default of the Milvus version. */

import type { Keyword } from "../../../grammar/vocabulary.ts";
import { nearestFix, safeFix, unsafeFix, using } from "../../base/diagnostics/define.ts";
import type { Fix } from "../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import type {
  DependencyKind,
  ExternalChoice,
  Product,
  SelectedDependency,
} from "../../catalog/catalog.ts";
import { componentNames, productOf, products } from "../../catalog/products.ts";
import { helpForOtherStore } from "../../catalog/stores/other-stores.ts";
import { findUnsafeLogStore } from "../../catalog/stores/woodpecker-log.ts";
import { clientLogins } from "../../catalog/variables.ts";
import type { Dependency } from "../../ir/schema.ts";
import {
  argumentOf,
  type Bound,
  type BoundValue,
  entriesOf,
  hasWord,
  kindOf,
  numberOf,
  productName,
  textArgument,
  wordOf,
} from "../bind/bound.ts";
import { removal } from "../syntax/remove.ts";
import { type BoundDependency, type DeployContext, requireSetting } from "./context.ts";
import { withRootPath } from "./root-path.ts";
import { addHint, authorityOf, certificateOf, credentialsOf } from "./secrets.ts";
import { explainMissingSync, readSync } from "./sync.ts";

export function selectDependencies(context: DeployContext): readonly BoundDependency[] {
  reportUnknownProducts(context);
  const stores = (["metadata", "objects", "queue"] as const).map((kind) => {
    const found = context.cluster.body.get(`dependency:${kind}`);
    const read = found?.keyword === "storage" ? deployedDependency : externalDependency;
    const written = found && read(context, kind, found);
    const bound = written && found;
    if (written && bound) reportUnusedSettings(context, written.product, bound);
    const selected = written ?? byDefault(context, kind, found);
    const credentials = credentialsOf(context, kind, selected, bound);
    return { kind, bound, selected: { ...selected, credentials } };
  });

  const logStore = findUnsafeLogStore(stores.map(toDependency));
  const all = stores.map((store) => {
    const syncs = readSync(context, store, store.kind === logStore?.kind);
    return { ...store, selected: { ...store.selected, syncs } };
  });

  const [, objects, queue] = all.map(({ selected }) => selected);
  const limit = queue?.count ? queue.product.passwordLimit : undefined;
  if (limit && objects?.credentials) addHint(context, objects.credentials.password, limit);
  return withRootPath(context, all);
}

/** Selects the default product for a dependency. `attempt` is the user's invalid statement, if any. */
function byDefault(
  { cluster: { body }, line, mode, record }: DeployContext,
  kind: DependencyKind,
  attempt: Bound | undefined,
): SelectedDependency {
  const names = { metadata: "etcd", objects: "minio", queue: line.defaultQueue[mode] };
  const product = productOf(names[kind]) as Product;
  const at = attempt?.words ?? body.invalid?.get("storage") ?? body.invalid?.get("external");
  const source = `${product.name} is the default for Milvus ${line.name} (${line.source})`;
  record.writtenOr(["dependencies", kind], at, source);
  record.writtenOr(["dependencies", kind, "members"], at, oneMember);
  return { product, count: countOf(product, undefined) };
}

const oneMember = "one replica, unless `storage` specifies more";

function deployedDependency(
  { report, record }: DeployContext,
  kind: DependencyKind,
  bound: Bound,
): SelectedDependency | undefined {
  const written = argumentOf(bound, "product");
  const { product: name = "", members } = kindOf("product", written) ?? {};
  const product = productOf(name);
  if (written === undefined || product === undefined) return undefined;
  const at = written.span;
  if (product.externalOnly) {
    const help =
      `Replace it with \`external ${name} "HOST:443" { bucket BUCKET }\`. ` +
      "See `milvusc explain object-stores`.";
    report("unknown-product", "external", { at, params: { name }, help });
    return undefined;
  }
  if (product.inside && members !== undefined && product.members.most === 0) {
    report("unknown-product", "inside", { at, params: { name } });
    return { product, count: 0 };
  }
  record.written(["dependencies", kind], at);
  record.writtenOr(
    ["dependencies", kind, "members"],
    members === undefined ? undefined : at,
    oneMember,
  );
  const { settings, droppedCount } = bound;
  if (droppedCount)
    record.set(["dependencies", kind, "members"], {
      kind: "default",
      source: oneMember,
      droppedCount,
    });
  record.written(["components", name, "identity"], settings.get("cluster-name")?.words);
  record.written(["dependencies", kind, "version"], entriesOf(settings, "version")[0]?.words);
  for (const disk of ["disk", "journal-disk", "zookeeper-disk"])
    record.written(
      ["components", name, "volumes", disk],
      argumentOf(settings.get(disk), "amount")?.span,
    );
  return {
    product,
    count: countOf(product, members),
    clusterName: textArgument(settings.get("cluster-name"), "name"),
    journalBytes: numberOf(settings.get("journal-disk"), "amount"),
    zookeeperBytes: numberOf(settings.get("zookeeper-disk"), "amount"),
  };
}

/** The member count defaults to 1, or to 0 for products that run inside Milvus. */
function countOf(product: Product, written: number | undefined): number {
  return written ?? (product.inside ? 0 : 1);
}

function externalDependency(
  context: DeployContext,
  kind: DependencyKind,
  bound: Bound,
): SelectedDependency | undefined {
  const product = productOf(textArgument(bound, "kind") ?? "");
  if (product?.external === undefined) return undefined;
  const external = readExternal(context, product, bound, product.name);
  if (external === undefined) return undefined;
  if (kind === "objects") requireSetting(context, bound, "bucket", `external ${product.name}`);
  context.record.written(["dependencies", kind], bound.words);
  return { product, count: 0, external };
}

/** Reads an external service from `external …` or `backup { to … }`. `name` is the service's name in the IR. */
export function readExternal(
  context: DeployContext,
  product: Product,
  bound: Bound,
  name: string,
): ExternalChoice | undefined {
  if (!bound.args.has("endpoints") && !bound.args.has("endpoint")) {
    const words = textOfSpan(bound.words);
    const address = cloudAddresses.get(words.replace(/.*\s/s, "")) ?? "HOST:PORT";
    const help = `Use \`${words === "to" ? "to s3" : words} "${address}"\`.`;
    context.report("invalid-arguments", "address", {
      at: bound.words,
      params: { name: words },
      help,
    });
  }
  const values = [...bound.args.values()].flat();
  const endpoints = values.flatMap((value) => endpointOf(context, product, value, bound));
  const [first] = endpoints;
  if (first === undefined) return undefined;
  context.record.written(["externals", name], bound.words);
  for (const [key, { words }] of bound.settings)
    context.record.written(["externals", name, key], words);
  const isHttps = product.kind === "objects" && first.port === 443;
  const impliesTls = isHttps || first.scheme?.endsWith("+ssl") === true;
  const setting = (wanted: Keyword) => bound.settings.get(wanted);
  const [tls, sasl] = [setting("tls"), setting("sasl")];
  if (sasl !== undefined) requireSetting(context, bound, "credentials", "sasl");
  // The files for etcd may also be mounted by the user, and named in `config`.
  const hasOwnFiles =
    tls?.settings.size === 0 &&
    entriesOf(context.cluster.body, "config").some(({ settings }) =>
      settings.has("configuration:etcd.ssl.tlsCert"),
    );
  return {
    kind: product.name,
    endpoints,
    tls: tls === undefined ? impliesTls : hasWord(tls, "on"),
    certificate:
      product.kind === "metadata" && !hasOwnFiles && tls !== undefined && hasWord(tls, "on")
        ? certificateOf(context, tls, "etcd", "tls on")
        : undefined,
    authority:
      product.kind !== "metadata" && tls !== undefined && hasWord(tls, "on")
        ? authorityOf(context, tls, name)
        : undefined,
    isUnverified: isUnverified(context, product, tls, name),
    saslMechanism: wordOf(sasl),
    rootPath: textArgument(setting("root-path"), "path"),
    bucket: textArgument(setting("bucket"), "bucket"),
    region: textArgument(setting("region"), "region"),
    tenant: textArgument(setting("tenant"), "tenant"),
    namespace: textArgument(setting("namespace"), "namespace"),
  };
}

function isUnverified(
  context: DeployContext,
  product: Product,
  tls: Bound | undefined,
  name: string,
): boolean {
  const verify = tls?.settings.get("verify");
  if (tls === undefined || verify === undefined) return false;

  context.record.written(["externals", name, "verify"], verify.words);
  // For other products, the setting itself is an error.
  if (product.external?.tls?.includes("verify")) requireSetting(context, tls, "ca", "verify");
  return hasWord(verify, "off");
}

function endpointOf(
  { report }: DeployContext,
  { external, kind }: Product,
  { value, text, span }: BoundValue,
  { settings }: Bound,
): ExternalChoice["endpoints"] {
  if (typeof value !== "object" || value.kind !== "address") return [];
  const { host, port, scheme } = value;
  if (scheme === undefined || external?.scheme !== undefined) return [{ host, port, scheme }];
  const tls = settings.get("tls");
  const hasTls = tls === undefined ? kind === "objects" && port === 443 : hasWord(tls, "on");
  const wantsTls = /^https$|ssl|tls/.test(scheme);
  // Without the scheme, `tls` alone decides whether the connection is encrypted.
  const fix = hasTls === wantsTls ? safeFix : unsafeFix;
  report("invalid-value", "wrong", {
    at: span,
    params: { found: text, expected: "HOST:PORT without a scheme" },
    fixes: [fix("remove the scheme", { span, text: `"${host}:${port}"` })],
    ...(hasTls !== wantsTls && {
      help: `Remove the scheme, and add \`tls ${wantsTls ? "on" : "off"}\` to the block.`,
    }),
  });
  return [];
}

const cloudAddresses: ReadonlyMap<string, string> = new Map([
  ["gcs", "storage.googleapis.com:443"],
  ["azure", "ACCOUNT.blob.core.windows.net:443"],
]);

function helpForOtherService(name: string): string | undefined {
  if (/^(?:redpanda|msk|confluent|strimzi|warpstream)$/.test(name))
    return 'For a Kafka-compatible service, replace it with `external kafka "HOST:PORT"`.';
  if (/^(?:filesystem|fs|files?|disk|folder|none)$/.test(name))
    return "To run a standalone instance without any other containers, use `storage local, embedded-etcd`.";
  if (/^(?:prometheus|grafana|alertmanager)$/.test(name))
    return "Replace it with `monitor`. To use your own Prometheus, see `milvusc explain monitoring`.";
  return undefined;
}

/** Reports `storage` and `external` statements with an unknown product. These have no kind to look them up by. */
function reportUnknownProducts(context: DeployContext): void {
  const { cluster, report } = context;
  for (const [key, bound] of cluster.body) {
    if (!key.startsWith("dependency:")) continue;
    const value = argumentOf(bound, bound.keyword === "storage" ? "product" : "kind");
    const name = productName(bound);
    const product = productOf(name);
    const isKnown = product !== undefined && product.kind !== "console";
    if (isKnown && (bound.keyword === "storage" || product.external)) continue;
    const candidates = products
      .filter(({ external, externalOnly, kind }) =>
        bound.keyword === "storage" ? !externalOnly && kind !== "console" : external,
      )
      .map((one) => one.name);
    const span = value?.span ?? bound.words;
    if (bound.keyword === "external" && product?.kind === "objects") {
      const fixes = value === undefined ? [] : [asS3(context, bound, value.span)];
      report("unknown-product", "elsewhere", { at: span, params: { name }, fixes });
      continue;
    }
    const other = helpForOtherStore(name) ?? helpForOtherService(name);
    if (other !== undefined) {
      report("unknown-product", "unknown", {
        at: span,
        params: { name, statement: bound.keyword },
        help: other,
      });
      continue;
    }
    const near = suggest(name, candidates);
    const nameSpan = { ...span, end: span.start + name.length };
    report("unknown-product", "unknown", {
      at: span,
      params: { name, statement: bound.keyword },
      fixes: nearestFix(
        value?.quoted ? span : nameSpan,
        near && { ...near, only: near.only && value?.quoted === false },
      ),
      help: near ? `Use one of: ${candidates.join(", ")}.` : describeByPurpose(candidates),
    });
  }
}

function describeByPurpose(names: readonly string[]): string {
  const of = (kind: string) => names.filter((name) => productOf(name)?.kind === kind).join(", ");
  return (
    `Remove it to use the defaults, or name a store for metadata (${of("metadata")}), for files ` +
    `(${of("objects")}) or for the message queue (${of("queue")}). Any S3-compatible service works as \`external s3\`.`
  );
}

/**
 * A fix that turns `external minio` and similar into `external s3`. Adds `credentials` to a statement without settings,
 * because Milvus would otherwise log in with the machine's cloud identity.
 */
function asS3({ cluster }: DeployContext, { words, settings }: Bound, kind: Span): Fix {
  const isWhole = settings.has("bucket") && settings.has("credentials");
  const end = { ...words, start: words.end };
  const block = ` { bucket "a-bucket"; credentials secret "${cluster.name}-minio" }`;
  const isBare = settings.size === 0 && settings.invalid === undefined;
  return {
    ...using("external s3"),
    safe: isWhole,
    edits: [{ span: kind, text: "s3" }, ...(isBare ? [{ span: end, text: block }] : [])],
  };
}

/** A selected dependency as it appears in the IR. */
export function toDependency({ kind, selected }: BoundDependency): Dependency {
  const { product, count, external, credentials } = selected;
  return {
    kind,
    product: product.name,
    placement: external ? "external" : product.inside && count === 0 ? "inside" : "deployed",
    members: count,
    login: credentials && clientLogins[kind],
    ...(selected.syncs && { syncs: true }),
  };
}

/** Settings that `external` accepts for every product. */
const everywhere = ["root-path", "tls"];

/** Reports settings that have no effect for this product. */
function reportUnusedSettings(context: DeployContext, product: Product, bound: Bound): void {
  const shown = bound.settings.get("tls")?.settings;
  for (const setting of [...bound.settings.values(), ...(shown?.values() ?? [])]) {
    const help = helpIfUnused(context, product, bound, setting.name);
    if (help === undefined) continue;
    context.report("unknown-statement", "setting", {
      at: setting.nameSpan,
      params: {
        owner: bound.keyword === "external" ? `external ${product.name}` : product.name,
        name: setting.name,
      },
      help,
      fixes: [unsafeFix(`remove \`${setting.name}\``, ...removal(setting.words, componentNames))],
    });
  }
}

function helpIfUnused(
  { mode }: DeployContext,
  product: Product,
  { keyword, args }: Bound,
  setting: string,
): string | undefined {
  if (keyword === "external") {
    const { settings = [], tls = [], login } = product.external ?? {};
    const own = [...everywhere, ...settings];
    if ([...own, ...tls].includes(setting)) return undefined;
    return setting === "credentials" && login !== undefined
      ? login
      : `Use one of: ${own.join(", ")}.`;
  }
  if (setting === "sync") return explainMissingSync(product.name);
  const written = args.get("product")?.[0]?.value;
  const isCounted = typeof written === "object" && written.kind === "product" && written.members;
  if (product.inside && !isCounted)
    return mode === "standalone"
      ? "This store runs inside Milvus, so set its CPU, memory and disk in `standalone { … }`."
      : "This store runs inside Milvus, so set its CPU, memory and disk on the Milvus roles.";
  const owners = products.filter(({ ownSettings, members }) =>
    ownSettings?.(members.most).includes(setting),
  );
  if (owners.length > 0 && !product.ownSettings?.(isCounted || 1).includes(setting))
    return `Remove this setting. It only applies to ${owners.map(({ name }) => `\`${name}(3)\``).join(" and ")}.`;
  if (setting === "credentials" && product.wellKnownCredentials === undefined)
    return `Remove this setting. milvusc deploys ${product.name} without authentication.`;
  return undefined;
}
