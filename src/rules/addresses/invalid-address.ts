import { currentText } from "../../read/value.ts";
import { settingOf } from "../../read/view.ts";
import { writtenAddress } from "../dialled.ts";
import { defineFileRule, message } from "../rule.ts";
import { isSettled } from "../view-queries.ts";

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
    split: message`Woodpecker dials port ${"other"} of the object store, and Milvus port ${"port"}`,
    bucket: message`"${"text"}" is not a valid name for a bucket`,
  },
  examples: {
    wrong: { standalone: "MINIO_ADDRESS: http://minio:9000" },
    right: {},
  },
  check(context) {
    const { view, report } = context;
    const [, objects, queue] = view.stores;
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
