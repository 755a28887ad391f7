/** Draws a Compose project with known faults, written in any style. */
import * as fc from "fast-check";
import { Document, visit } from "yaml";

const flags = (names) =>
  fc.record(Object.fromEntries(names.split(" ").map((name) => [name, fc.boolean()])));

export const drawnProjects = fc
  .record({
    faults: flags("restart health order compaction advertised metrics store patch image"),
    style: flags(
      "indentSeq crlf lastBreak listedVariables listedCommand anchor repeated slowCheck",
    ),
    indent: fc.constantFrom(2, 3, 4),
    quotes: fc.constantFrom("PLAIN", "QUOTE_DOUBLE", "QUOTE_SINGLE"),
    waits: fc.constantFrom("list", "map", "half", "none"),
    port: fc.constantFrom("short", "any", "long", "random"),
    overridden: fc.subarray(["image", "ports", "depends_on", "environment"], { maxLength: 2 }),
    dice: fc.array(fc.nat(5), { minLength: 23, maxLength: 23 }),
  })
  .map((choices) => ({ faults: choices.faults, files: filesOf(choices) }));

function servicesOf({ faults, style, waits, port }) {
  const variables = (map) =>
    style.listedVariables ? Object.entries(map).map((entry) => entry.join("=")) : map;
  const command = (line) => (style.listedCommand ? line.split(" ") : line);
  const check = (test) => ({ healthcheck: { test: ["CMD", ...test.split(" ")] } });
  const until = (state) => ({
    etcd: { condition: `service_${state}` },
    minio: { condition: `service_${state}` },
  });
  const open = (target) =>
    ({
      short: `${target}:${target}`,
      any: `0.0.0.0:1${target}:${target}/tcp`,
      long: { target, published: String(target) },
      random: target,
    })[port];

  const advertised = faults.advertised ? "127.0.0.1" : "etcd";
  return {
    app: { image: "example/app:1", ports: ["8080:8080"] },
    etcd: {
      image: "quay.io/coreos/etcd:v3.5.25",
      command: command(
        `etcd --advertise-client-urls http://${advertised}:2379 --listen-client-urls http://0.0.0.0:2379 --data-dir /etcd`,
      ),
      volumes: ["./etcd:/etcd"],
      ...(!faults.order && check("etcdctl endpoint health")),
      environment: variables({
        ETCD_SNAPSHOT_COUNT: "50000",
        ...(!faults.compaction && { ETCD_AUTO_COMPACTION_RETENTION: "1000" }),
      }),
    },
    minio: {
      image: `${faults.image ? "minio" : "milvusdb"}/minio:RELEASE.2024-12-18T13-15-44Z`,
      command: command("minio server /data"),
      volumes: ["./minio:/data"],
      ...((!faults.order || style.slowCheck) && check("mc ready local")),
      ...(faults.store && { ports: [open(9000)] }),
    },
    milvus: {
      image: `milvusdb/milvus:v2.5.${faults.patch ? 4 : 27}`,
      command: command("milvus run standalone"),
      environment: variables({ ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" }),
      volumes: ["./milvus:/var/lib/milvus"],
      ports: ["127.0.0.1:19530:19530", ...(faults.metrics ? [open(9091)] : [])],
      ...(!faults.health && check("curl -f http://localhost:9091/healthz")),
      depends_on: faults.order
        ? { list: ["etcd", "minio"], map: until("started"), half: ["app", "etcd"] }[waits]
        : until("healthy"),
    },
  };
}

function filesOf(choices) {
  const { faults, style, overridden } = choices;
  const services = servicesOf(choices);

  // One object in several places is printed as an anchor with aliases.
  const common = { stop_grace_period: "1m", ...(!faults.restart && { restart: "always" }) };
  const overrides = {};
  for (const [name, service] of Object.entries(services)) {
    for (const key of overridden.filter((field) => service[field])) {
      overrides[name] = { ...overrides[name], [key]: service[key] };
      if (!style.repeated && key !== "image") delete service[key];
    }
    services[name] = { ...(style.anchor ? { "<<": common } : common), ...service };
  }
  // Without it, a stack that has no restart policy would get none.
  services.cache = { image: "redis:7", restart: "always" };

  const anchors = style.anchor && {
    "x-common": common,
    "x-ports": services.milvus.ports,
    "x-etcd": services.etcd.environment,
  };

  return {
    "compose.yaml": print({ name: "drawn", ...anchors, services }, choices),
    ...(Object.keys(overrides).length > 0 && {
      "compose.override.yaml": print({ services: overrides }, choices),
    }),
  };
}

function print(value, { style, indent, quotes, dice }) {
  const document = new Document(value);
  let throws = 0;
  const isHit = () => dice[throws++ % dice.length] === 3;
  visit(document, {
    Collection(_, node) {
      node.flow = isHit();
    },
    Scalar(key, node) {
      if (key !== "key" && isHit()) node.comment = ` größe ${throws}`;
    },
  });

  const text = document.toString({
    indent,
    indentSeq: style.indentSeq,
    defaultStringType: quotes,
    defaultKeyType: "PLAIN",
  });
  return (style.lastBreak ? text : text.trimEnd()).replaceAll("\n", style.crlf ? "\r\n" : "\n");
}
