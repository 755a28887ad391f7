import { originOf } from "../../../catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { minioChecksHosts } from "../../../catalog/options.ts";
import { cloudAt } from "../../../catalog/stores/clouds.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { type Store, settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { type Written, writtenAddress } from "../dialled.ts";
import { portsToDial } from "../listening.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { isSettled, serversOf } from "../view-queries.ts";

const messages = {
  url: message`the object store address "${"text"}" must be a host and port, not a URL`,
  bare: message`the Pulsar address includes a port, so it must start with "pulsar://"`,
  split: message`Milvus connects to the object store on port ${"port"}, but its Woodpecker message queue will use port
    ${"other"}`,
  portless: message`the etcd address "${"text"}" has no port`,
  cloud: message`the address ${"host"} has no port, so Milvus will use its default port 9000`,
  path: message`${"host"} requires the bucket name in the host name, but Milvus will put it in the URL path`,
  underscore: message`MinIO rejects the host name "${"host"}", because it contains an underscore`,
  spaced: message`the value of "${"key"}" has ${"extra"} around it, which Milvus will read as part of the value`,
  bucket: message`"${"text"}" isn't a valid bucket name`,
};

type Context = ViewContext<typeof messages>;

export const invalidAddress = defineFileRule({
  code: "invalid-address",
  severity: "error",
  harm: "start",
  summary: "a data store's address is in a format that Milvus doesn't accept",
  why: "Milvus won't be able to parse the address, and will exit.",
  help: "Use the format HOST:PORT.",
  source: "milvus-io/milvus#40471, #45262; pkg/util/paramtable/service_param.go",
  messages,
  examples: {
    wrong: { standalone: "MINIO_ADDRESS: http://minio:9000" },
    right: {},
  },
  check(context) {
    checkObjectAddress(context);
    checkVirtualHost(context);
    checkBucketName(context);
    checkEtcdPort(context);
    checkPulsarScheme(context);
    checkStrayCharacters(context);
  },
});

/** Reports only the first mistake of the address. */
function checkObjectAddress(context: Context): void {
  const objects = storeOf(context.view, "objects");
  const address = settledAddress(context, objects);
  if (objects === undefined || address === undefined) return;
  if (address.text.includes("/")) reportUrl(context, address, objects);
  else if (address.host.includes("_") && refusesUnderscores(serversOf(context, objects)[0]))
    reportUnderscore(context, address);
  else if (isCloudOnMinioPort(context, address)) reportCloudPort(context, address);
  else checkWoodpeckerPort(context, address, objects);
}

/** Undefined if a file that could not be read may set another address. */
function settledAddress(context: Context, store: Store | undefined): Written | undefined {
  const address = store && writtenAddress(context.view, store);
  return address && isSettled(context, address.key) ? address : undefined;
}

/** `http://minio:9000` */
function reportUrl({ view, report }: Context, { text, at }: Written, objects: Store): void {
  const bare = text.replace(/^\w+:\/\/|\/.*/g, "");
  const tlsSwitch = view.chart
    ? "`externalS3.useSSL: true`"
    : view.target === "compose"
      ? "MINIO_USE_SSL to true"
      : "`minio.useSSL` to true";
  report("url", {
    at,
    component: objects.product,
    params: { text },
    help: `Use \`${bare}\`.${text.startsWith("https") ? ` To connect with TLS, also set ${tlsSwitch}.` : ""}`,
  });
}

function refusesUnderscores(server: Workload | undefined): boolean {
  const image = currentText(server?.image);
  return originOf(image) === "minio" && isReleaseAtLeast(releaseOf(image), minioChecksHosts);
}

/** `milvus_minio:9000` */
function reportUnderscore({ report }: Context, { host, at }: Written): void {
  report("underscore", {
    at,
    params: { host },
    why: 'MinIO will respond with "Invalid Request (invalid hostname)", and Milvus will exit.',
    help: "Rename the service, or give it an alias, so that the name has hyphens instead of underscores.",
  });
}

const cloudHost =
  /\.(?:amazonaws\.com(?:\.cn)?|googleapis\.com|aliyuncs\.com|myqcloud\.com|myhuaweicloud\.com)$/;

/** `s3.amazonaws.com`, to which Milvus adds its default port. */
function isCloudOnMinioPort({ hasSettings, roles }: Context, { text, port }: Written): boolean {
  // An unread file or an installer may set `minio.port`.
  if (!hasSettings || roles[0]?.isInstalled) return false;
  return port === 9000 && cloudHost.test(text);
}

function reportCloudPort({ report }: Context, { text: host, at }: Written): void {
  report("cloud", {
    at,
    params: { host },
    severity: "warning",
    why: "The service doesn't answer on that port, so Milvus will exit.",
    help: `Use \`${host}:443\`, set MINIO_PORT to 443, and turn on \`minio.useSSL\`.`,
  });
}

/** `minio:9002`, while `minio.port` is still 9000. */
function checkWoodpeckerPort(context: Context, { host, port, at }: Written, objects: Store): void {
  const { view, hasSettings, report } = context;
  const queue = storeOf(view, "queue");
  // Only a Woodpecker without a disk writes to the object store.
  if (queue?.product !== "woodpecker" || queue.disks.length > 0) return;
  // An unread file or the operator may set `minio.port`.
  if (!hasSettings || view.target === "operator") return;
  const other = Number(currentText(settingOf(view, "minio.port")) || 9000);
  if (port === other) return;
  // If the server does not listen on the address's port, that is the one mistake, and another rule reports it.
  const openPorts = serversOf(context, objects)
    .filter(({ hosts }) => hosts.includes(host))
    .flatMap((server) => portsToDial(context, server, host));
  if (openPorts.length > 0 && !openPorts.includes(port)) return;
  report("split", {
    at,
    params: { port, other },
    severity: "warning",
    why: "Woodpecker reads the port from `minio.port` and ignores the one in the address, so writes will fail.",
    help: `Set MINIO_PORT to ${port} too.`,
  });
}

/** Some clouds take only `BUCKET.HOST`, and Milvus sends `HOST/BUCKET` by default. */
function checkVirtualHost({ view, version, hasSettings, report }: Context): void {
  const objects = storeOf(view, "objects");
  const address = objects && writtenAddress(view, objects);
  if (address === undefined || !hasSettings) return;
  const cloud = cloudAt(address.host);
  if (!cloud?.needsVirtualHost) return;
  if (currentText(settingOf(view, "minio.useVirtualHost")) === "true") return;
  // A Milvus that knows the provider chooses the right form by itself.
  const namesProvider = currentText(settingOf(view, "minio.cloudProvider")) === cloud.name;
  if (namesProvider && isAtLeast(version ?? cloud.since, cloud.since)) return;
  report("path", {
    at: address.at,
    params: { host: address.host },
    severity: "warning",
    why: "The service rejects requests that have the bucket name in the path.",
    help: "Set `minio.useVirtualHost` to true.",
  });
}

/** `My_Bucket` */
function checkBucketName({ view, report }: Context): void {
  const bucket = storeOf(view, "objects")?.names.bucket;
  if (bucket?.kind !== "known" || bucket.at === undefined) return;
  // `<YOUR_BUCKET>` is a placeholder, and no name.
  if (bucket.text.includes("<")) return;
  if (!/[A-Z_\s/]/.test(bucket.text)) return;
  report("bucket", {
    at: bucket.at,
    params: { text: bucket.text },
    severity: "warning",
    why: "S3 and MinIO will refuse to create the bucket, and Milvus will exit.",
    help: "Use only lower-case letters, digits and hyphens.",
  });
}

/** `etcd`, without `:2379`. */
function checkEtcdPort(context: Context): void {
  const endpoint = settledAddress(context, storeOf(context.view, "metadata"));
  if (endpoint === undefined || !/^[\w.-]+$/.test(endpoint.text)) return;
  // `loopback-external` reports `localhost`.
  if (isOwnHost(endpoint.text)) return;
  // `malformed-value` reports it in the values of an installer.
  if (context.roles[0]?.isInstalled) return;
  context.report("portless", {
    at: endpoint.at,
    params: { text: endpoint.text },
    severity: "warning",
    why: "Milvus doesn't default to port 2379, so it won't be able to connect.",
    help: `Use \`${endpoint.text}:2379\`.`,
  });
}

/** `pulsar:6650`, without `pulsar://`. */
function checkPulsarScheme(context: Context): void {
  const queue = storeOf(context.view, "queue");
  // The operator splits the endpoint into host and port.
  if (queue?.product !== "pulsar" || context.view.target === "operator") return;
  const broker = settledAddress(context, queue);
  if (broker === undefined || !/^[\w.-]+:\d+$/.test(broker.text)) return;
  context.report("bare", {
    at: broker.at,
    component: "pulsar",
    help: `Use \`pulsar://${broker.text}\`.`,
  });
}

/** `- MINIO_ADDRESS="minio:9000"` in a list of variables, where the quotes become a part of the value. */
function checkStrayCharacters({ view, report }: Context): void {
  for (const { key, value, from } of view.settings.values()) {
    if (from !== "variable" || value.at === undefined) continue;
    // An access key may have any characters.
    if (!/^(?:etcd|minio|pulsar|kafka)\.\w+$/.test(key) || key.includes("Key")) continue;
    const extra = strayCharactersOf(resolvedOf(value) ?? "");
    if (extra === undefined) continue;
    report("spaced", {
      at: value.at,
      params: { key, extra },
      severity: "warning",
      help: "Remove the extra characters around the value.",
    });
  }
}

function strayCharactersOf(text: string): string | undefined {
  if (/^(["']).*\1$/.test(text)) return "quotes";
  return /^\s+\S|\S\s+$/.test(text) ? "whitespace" : undefined;
}
