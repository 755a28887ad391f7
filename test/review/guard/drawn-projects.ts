/** Draws a program together with an override file, or with a file that includes its output. Many are wrong. */
import * as fc from "fast-check";
import { stringify } from "yaml";
import { milvusc } from "../../support/command-line.ts";

export const image = "milvusc-test/merged-project:1";

/** Mostly nothing, so that a project has few faults, and one does not hide another. */
const seldom = (arbitrary, weight = 3) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight }, { arbitrary, weight: 1 });

const port = fc.constantFrom(
  "127.0.0.1:21630:80",
  "127.0.0.2:21630:80",
  "127.0.0.1:21631:80",
  "127.0.0.1:21631:81",
  "127.0.0.1:21632:9001",
  "127.0.0.1:21631-21632:80-81",
  "127.0.0.1::80",
  "21630:19530",
  { host_ip: "127.0.0.1", published: "21633", target: 80 },
);

const waits = fc.dictionary(
  fc.constantFrom("etcd", "minio", "vectors", "web", "db", "standalone"),
  fc.constantFrom({ condition: "service_started" }, { condition: "service_healthy" }),
  { minKeys: 1, maxKeys: 1 },
);

const check = { test: ["CMD", "curl"], interval: "1s" };

const fields = fc.record({
  ports: seldom(fc.uniqueArray(port, { minLength: 1, maxLength: 2 }), 2),
  depends_on: seldom(waits, 2),
  healthcheck: seldom(fc.constantFrom({ disable: true }, { test: ["NONE"] }, { retries: 50 })),
  networks: seldom(
    fc.subarray(["default", "frontend", "backend", "open", "closed", "missing"], {
      minLength: 1,
      maxLength: 2,
    }),
  ),
  network_mode: seldom(fc.constantFrom("none", "service:vectors"), 25),
  profiles: seldom(fc.constant(["debug"]), 25),
});

const ownService = fields.map((drawn) => ({
  image,
  ...drawn,
  healthcheck: { ...check, ...drawn.healthcheck },
}));

export const drawnProjects = fc
  .record({
    layout: fc.constantFrom("override", "include", "both", "both"),
    own: fc.record({ web: ownService, db: seldom(ownService, 1) }),
    changed: fc.dictionary(
      fc.constantFrom("etcd", "minio", "vectors", "vectors", "standalone"),
      fields,
      { maxKeys: 1 },
    ),
    network: seldom(
      fc.constantFrom(
        { default: null },
        { default: { internal: true } },
        { frontend: { internal: true } },
      ),
      6,
    ),
  })
  .map(({ layout, own, changed, network }) => {
    const networks = { open: null, closed: { internal: true }, ...network };
    const all = { name: "merged-project", services: { ...own, ...changed }, networks };
    const include = ["milvus/compose.yaml"];
    const trees = {
      override: { "compose.override.yaml": all },
      include: { "compose.yaml": { ...all, include } },
      both: {
        "compose.yaml": { ...all, include, services: own },
        "compose.override.yaml": { services: changed },
      },
    }[layout];

    const program = `cluster shop standalone <
      milvus 2.6.27
      expose client 127.0.0.1:21630
      target compose {
        out "${layout === "override" ? "." : "milvus"}"; project merged-project; data-check-script extends
        service-name standalone vectors; network default { members standalone }
      }
    >`;
    const texts = Object.entries(trees).map(([name, tree]) => [
      name,
      stringify(tree, { aliasDuplicateObjects: false }),
    ]);
    return { "cluster.mvs": program, ...Object.fromEntries(texts) };
  });

/** Returns all files after a build, or undefined unless `check --strict` passes. */
export async function builtIfAccepted(files) {
  if ((await milvusc(["check", "--strict"], { files })).exit !== 0) return undefined;

  const built = await milvusc(["build"], { files });
  if (built.exit !== 0) throw new Error(`check passes, and build fails:\n${built.errors}`);
  return built.files;
}
