import { cloudAt } from "../../catalog/clouds.ts";
import { originOf } from "../../catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../catalog/images.ts";
import { minioChecksHosts } from "../../catalog/options.ts";
import { isAtLeast } from "../../catalog/version.ts";
import { isOwnHost } from "../../model/hosts.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import { settingOf, type Workload } from "../../read/view.ts";
import { writtenAddress } from "../dialled.ts";
import { defineFileRule, message } from "../rule.ts";
import { isSettled, serversOf } from "../view-queries.ts";

export const invalidAddress = defineFileRule({
  code: "invalid-address",
  severity: "error",
  harm: "start",
  summary: "the address of a store has a form that Milvus does not take",
  why: "Milvus cannot parse the address, and exits.",
  help: "Write HOST:PORT.",
  source: "milvus-io/milvus#40471, #45262; pkg/util/paramtable/service_param.go",
  messages: {
    url: message`the address of the object store is a URL: "${"text"}"`,
    bare: message`the address of Pulsar has a port, but no "pulsar://"`,
    split: message`Woodpecker connects to port ${"other"} of the object store, and Milvus to port ${"port"}`,
    portless: message`the address "${"text"}" of etcd has no port`,
    cloud: message`Milvus connects to port 9000 of ${"host"}`,
    path: message`${"host"} wants the bucket in the host name`,
    underscore: message`MinIO refuses the host name "${"host"}", because of its underscore`,
    spaced: message`the value of "${"key"}" has ${"extra"} around it`,
    bucket: message`"${"text"}" is not a valid name for a bucket`,
  },
  examples: {
    wrong: { standalone: "MINIO_ADDRESS: http://minio:9000" },
    right: {},
  },
  check(context) {
    const { view, report } = context;
    const [metadata, objects, queue] = view.stores;
    const address = objects && writtenAddress(view, objects);
    if (address && isSettled(context, address.key)) {
      const { text, at, port } = address;
      const other = Number(currentText(settingOf(view, "minio.port")) || 9000);
      const host = text.replace(/^\w+:\/\/|\/.*/g, "");
      if (text.includes("/"))
        report("url", {
          at,
          component: objects.product,
          params: { text },
          help: `Write \`${host}\`.${text.startsWith("https") ? " `minio.useSSL` turns on TLS." : ""}`,
        });
      else if (address.host.includes("_") && refusesUnderscores(serversOf(context, objects)[0]))
        report("underscore", {
          at,
          params: { host: address.host },
          why: 'MinIO answers "Invalid Request (invalid hostname)", and Milvus exits.',
          help: "Use a name with hyphens: rename the service, or give it an alias.",
        });
      else if (
        port === 9000 &&
        cloudHost.test(host) &&
        context.hasSettings &&
        !context.roles[0]?.isInstalled
      )
        report("cloud", {
          at,
          params: { host },
          severity: "warning",
          why: "The service does not answer there, and Milvus exits.",
          help: `Write \`${host}:443\`, set MINIO_PORT to 443, and turn \`minio.useSSL\` on.`,
        });
      else if (
        queue?.product === "woodpecker" &&
        context.hasSettings &&
        view.target !== "operator" &&
        port !== other &&
        queue.disks.length === 0
      )
        report("split", {
          at,
          params: { port, other },
          severity: "warning",
          why: "Woodpecker takes the port from `minio.port`, so writes fail.",
          help: `Set MINIO_PORT to ${port} too.`,
        });
    }
    const cloud = address && context.hasSettings ? cloudAt(address.host) : undefined;
    const text = (key: string): string => currentText(settingOf(view, key));
    const isProvided =
      text("minio.cloudProvider") === cloud?.name &&
      isAtLeast(context.version ?? cloud.since, cloud.since);
    if (
      address &&
      cloud?.needsVirtualHost &&
      !isProvided &&
      text("minio.useVirtualHost") !== "true"
    )
      report("path", {
        at: address.at,
        params: { host: address.host },
        severity: "warning",
        why: "The service refuses requests that have the bucket in the path.",
        help: "Set `minio.useVirtualHost` to true.",
      });
    const endpoint = metadata && writtenAddress(view, metadata);
    if (
      endpoint &&
      isSettled(context, endpoint.key) &&
      /^[\w.-]+$/.test(endpoint.text) &&
      !isOwnHost(endpoint.text) &&
      !context.roles[0]?.isInstalled
    )
      report("portless", {
        at: endpoint.at,
        params: { text: endpoint.text },
        severity: "warning",
        why: "Milvus does not assume port 2379, and cannot connect.",
        help: `Write \`${endpoint.text}:2379\`.`,
      });
    for (const { key, value, from } of view.settings.values()) {
      const text = resolvedOf(value) ?? "";
      const extra = /^(["']).*\1$/.test(text)
        ? "quotes"
        : /^\s+\S|\S\s+$/.test(text) && "white space";
      if (
        extra &&
        value.at &&
        from === "variable" &&
        /^(?:etcd|minio|pulsar|kafka)\.\w+$/.test(key) &&
        !/Key/.test(key)
      )
        report("spaced", {
          at: value.at,
          params: { key, extra },
          severity: "warning",
          help: "Write the bare value.",
        });
    }
    const bucket = objects?.names.bucket;
    if (
      bucket?.at &&
      bucket.kind === "known" &&
      /[A-Z_\s/]/.test(bucket.text) &&
      !bucket.text.includes("<")
    )
      report("bucket", {
        at: bucket.at,
        params: { text: bucket.text },
        severity: "warning",
        why: "S3 and MinIO refuse to create such a bucket, and Milvus exits.",
        help: "Use lower-case letters, digits and hyphens.",
      });
    const broker = queue?.product === "pulsar" ? writtenAddress(view, queue) : undefined;
    // The operator splits the endpoint into host and port.
    if (
      broker &&
      view.target !== "operator" &&
      isSettled(context, broker.key) &&
      /^[\w.-]+:\d+$/.test(broker.text)
    )
      report("bare", {
        at: broker.at,
        component: "pulsar",
        help: `Write \`pulsar://${broker.text}\`.`,
      });
  },
});

const cloudHost =
  /\.(?:amazonaws\.com(?:\.cn)?|googleapis\.com|aliyuncs\.com|myqcloud\.com|myhuaweicloud\.com)$/;

function refusesUnderscores(server: Workload | undefined): boolean {
  const image = currentText(server?.image);
  return originOf(image) === "minio" && isReleaseAtLeast(releaseOf(image), minioChecksHosts);
}
