import { originOf } from "../../catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../catalog/images.ts";
import { minioChecksHosts } from "../../catalog/options.ts";
import { cloudAt } from "../../catalog/stores/clouds.ts";
import { isAtLeast } from "../../catalog/version.ts";
import { isOwnHost } from "../../model/hosts.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import { type Store, settingOf, storeOf, type Workload } from "../../read/view.ts";
import { type Written, writtenAddress } from "../dialled.ts";
import { portsToDial } from "../listening.ts";
import { defineFileRule, message } from "../rule.ts";
import { isSettled, serversOf } from "../view-queries.ts";
import type { ViewContext } from "../yaml.ts";

const messages = {
  url: message`the address of the object store is a URL: "${"text"}"`,
  bare: message`the address of Pulsar has a port, but no "pulsar://"`,
  split: message`Woodpecker connects to port ${"other"} of the object store, and Milvus to port ${"port"}`,
  portless: message`the address "${"text"}" of etcd has no port`,
  cloud: message`Milvus connects to port 9000 of ${"host"}`,
  path: message`${"host"} wants the bucket in the host name`,
  underscore: message`MinIO refuses the host name "${"host"}", because of its underscore`,
  spaced: message`the value of "${"key"}" has ${"extra"} around it`,
  bucket: message`"${"text"}" is not a valid name for a bucket`,
};

type Context = ViewContext<typeof messages>;

export const invalidAddress = defineFileRule({
  code: "invalid-address",
  severity: "error",
  harm: "start",
  summary: "the address of a store has a form that Milvus does not take",
  why: "Milvus cannot parse the address, and exits.",
  help: "Write HOST:PORT.",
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
function reportUrl({ report }: Context, { text, at }: Written, objects: Store): void {
  const bare = text.replace(/^\w+:\/\/|\/.*/g, "");
  report("url", {
    at,
    component: objects.product,
    params: { text },
    help: `Write \`${bare}\`.${text.startsWith("https") ? " `minio.useSSL` turns on TLS." : ""}`,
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
    why: 'MinIO answers "Invalid Request (invalid hostname)", and Milvus exits.',
    help: "Use a name with hyphens: rename the service, or give it an alias.",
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
    why: "The service does not answer there, and Milvus exits.",
    help: `Write \`${host}:443\`, set MINIO_PORT to 443, and turn \`minio.useSSL\` on.`,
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
    why: "Woodpecker takes the port from `minio.port`, so writes fail.",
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
    why: "The service refuses requests that have the bucket in the path.",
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
    why: "S3 and MinIO refuse to create such a bucket, and Milvus exits.",
    help: "Use lower-case letters, digits and hyphens.",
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
    why: "Milvus does not assume port 2379, and cannot connect.",
    help: `Write \`${endpoint.text}:2379\`.`,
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
    help: `Write \`pulsar://${broker.text}\`.`,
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
      help: "Write the bare value.",
    });
  }
}

function strayCharactersOf(text: string): string | undefined {
  if (/^(["']).*\1$/.test(text)) return "quotes";
  return /^\s+\S|\S\s+$/.test(text) ? "white space" : undefined;
}
