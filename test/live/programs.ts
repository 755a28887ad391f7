/**
 * Each program that a journey starts. `npm test` compiles them for each series of Milvus, and images.test.ts gets their
 * images, so a journey takes its programs from here, and names no image itself.
 */
import { readFileSync } from "node:fs";
import { imageOf, milvusImage } from "../../src/catalog/images.ts";
import { isAtLeast, lineName } from "../../src/catalog/version.ts";
import { starter } from "../../src/cli/starters.ts";
import { edited, recipe } from "../docs/recipes.ts";
import { fileWith } from "../review/lint/refused-at-up.ts";
import { forRelease, previousPatch, recent, usualQueue } from "./releases.ts";

/** The port of each journey on 127.0.0.1. A second cluster has the next one. */
export const ports = {
  readme: 21700,
  compose: 21702,
  scripts: 21704,
  backups: 21706,
  "data-check": 21708,
  doctor: 21710,
  "shared-network": 21712,
  import: 21714,
  recipes: 21716,
  seaweedfs: 21718,
  secure: 21720,
  "kubernetes-moves": 21722,
  restore: 21724,
  standby: 21726,
  tutorial: 21728,
  embedded: 21729,
  clients: 21730,
};

/** In place of an address that exists only while a journey runs. */
const anyHost = "172.30.0.1";

/** After a kill, Milvus starts only when its old sessions have expired. This is the default of 2.6.0. */
const shortSessions = "config { common.session.ttl 10 }";
const quickStart = `config { rootCoord.dmlChannelNum 2 }; ${shortSessions}`;

export const chartVersion = "5.0.19";
export const minioImage = (version) => imageOf("minio", lineName(version));

/** Any image with `sleep` will do, but that of Milvus or a store would count as a second one. */
export const applicationImage = imageOf("haproxy", "all");

const [oneLine, environments] = ["README.md", "docs/configure/environments.md"].map(
  (page) =>
    /```mvs\n(.*?)```/s.exec(readFileSync(new URL(`../../${page}`, import.meta.url), "utf8"))[1],
);

/** Adds a line to the last cluster of a program. */
export const withLine = (program, line) => program.replace(/>\s*$/, `\n  ${line}\n>\n`);

/** Replaces a text that must be there, so that an edit of the README or a starter cannot make a journey idle. */
export function replaced(program, ...edits) {
  return edits.reduce((text, [old, now]) => {
    if (text.replace(old, "") === text) throw new Error(`the program lacks ${old}:\n${text}`);
    return text.replace(old, now);
  }, program);
}

export const forJourney = (program, journey, version, olderQueue = "rocksmq") =>
  forRelease(program, version, olderQueue).replace(":19530", `:${ports[journey]}`);

/** What `milvusc init` writes in the folder of a journey. */
export function starterOf(journey, version, environment = "development", olderQueue = "rocksmq") {
  const text = starter("standalone", "compose", `live-${journey}`, environment);
  return forJourney(text, journey, version, olderQueue);
}

const withBucket = (address) => ['"s3.example.com:443" {', `"${address}" { tls off;`];

export function readmePrograms(version, bucket = `${anyHost}:9000`) {
  const expose = `expose client 127.0.0.1:${ports.readme}`;
  // So that Docker is enough, `prod` runs on Compose. prod.test.ts starts its manifests.
  const both = replaced(
    environments,
    ["expose client 127.0.0.1:19530", expose],
    ["project shop", "project live-readme"],
    withBucket(bucket),
    // Compose stops all query nodes at once, so none could take over.
    [/;? stop-timeout \w+/g, ""],
    [
      /target k8s .*/,
      `expose client 127.0.0.1:${ports.readme + 1}; target compose { out "deploy/prod"; project live-readme-prod }`,
    ],
  );

  return {
    starter: starterOf("readme", version),
    oneLine: withLine(
      forRelease(oneLine, version),
      `${expose}; target compose { out "."; project live-readme }`,
    ),
    environments: forRelease(both, version, "kafka"),
  };
}

/** The manual's `prod` as manifests, on one small node, with its bucket in a pod. */
export function prodPrograms(version) {
  const small = "cpu 20m..2; memory 128Mi..4Gi";
  const prod = replaced(
    forRelease(environments, recent(version)),
    withBucket("objects.live-prod.svc.cluster.local:9000"),
    ["namespace milvus", "namespace live-prod"],
    ["spread host", small],
    ["mixcoord x2", `roles { ${small} }\n  mixcoord x2`],
  );
  return {
    older: forRelease(prod, previousPatch(recent(version))),
    newer: prod,
  };
}

/** Every version of Milvus panics at startup on a policy that it doesn't know. */
const mistypedSetting = "config { queryNode.scheduler.scheduleReadPolicy.name user-task-poling }";

export function lifePrograms(version, target, folder = "/tmp/etcd") {
  const place = {
    compose: "project live-compose",
    k8s: "namespace live-k8s; clients all",
    helm: `namespace live-helm; chart ${chartVersion}; values "own.yaml"; clients all`,
  }[target];
  const move = target === "compose" ? `data etcd "${folder}"` : `storage-class etcd live-${target}`;
  const program = (release, more = "") => `cluster shop standalone <
  milvus ${release}
  storage ${usualQueue(version)}, etcd, minio
  ${quickStart}
  ${target === "compose" ? `expose client 127.0.0.1:${ports.compose}` : ""}
  target ${target} { out "deploy"; ${place}${more} }
>
`;

  const [{ text: newLogin }] = recipe("passwords", "Replace `minioadmin`");
  const newerMoved = program(version, `; ${move}`);
  const withLogin = edited(newerMoved, newLogin.replaceAll("woodpecker", usualQueue(version)));

  return {
    withLogin,
    grown: replaced(withLogin, ["etcd, minio", "etcd { disk 20Gi }, minio"]),
    older: program(previousPatch(version)),
    panicking: withLine(program(previousPatch(version)), mistypedSetting),
    newer: program(version),
    olderMoved: program(previousPatch(version), `; ${move}`),
    newerMoved,
    replicated: newerMoved.replace(", minio", ", minio(4) { sync on; heal on }"),
  };
}

export function gitopsPrograms(version) {
  const { older, newer } = lifePrograms(version, "helm");
  const edit = ["namespace live-helm", "namespace live-gitops; gitops argo-cd"];
  return { older: replaced(older, edit), newer: replaced(newer, edit) };
}

/** A standalone with secrets and logins. `productionValues` is its `.env`. */
function production(journey, version, more) {
  return `cluster live-${journey} standalone <
  milvus ${version}
  environment production
  storage rocksmq, etcd, minio { credentials secret "keys" }
  authorization on { root secret "root" }
  ${quickStart}
  expose client 127.0.0.1:${ports[journey]}
  ${more}
>
`;
}

/** The password of root is Milvus' default, because older releases read no other one. */
export const productionValues =
  "KEYS_ACCESSKEY=operator\nKEYS_SECRETKEY=test-password-1\nROOT_PASSWORD=Milvus\n";

export function scriptPrograms(version) {
  const first = production(
    "scripts",
    version,
    'target compose { out "."; data-check-script file }',
  );
  const renamed = replaced(first, ["live-scripts", "live-scripts-renamed"]);
  const etcd = replaced(renamed, ["etcd", "etcd(3)"]);
  const minio = replaced(etcd, [
    'minio { credentials secret "keys"',
    'minio(4) { credentials secret "other"',
  ]);
  const folder = replaced(
    minio,
    ["(3)", ""],
    ["(4)", ""],
    ["compose {", 'compose { data all env DATA_DIR "./default";'],
  );
  return { first, renamed, etcd, minio, folder };
}

export function backupPrograms(version) {
  const first = withLine(
    starterOf("backups", version),
    `backup "0 2 * * *" { to "./backups"; keep 2 }; target compose { scheduler crontab }; ${shortSessions}`,
  );
  return { first, inFolders: replaced(first, ['out "."', 'out "."; data all "./volumes"']) };
}

export function restorePrograms(version, bucket = `${anyHost}:9000`) {
  const to = `to s3 "${bucket}" { bucket vectors; tls off; credentials secret "s3" }`;
  const more = `backup "0 2 * * *" { ${to} }; target compose { out "."; scheduler crontab }`;
  return { first: production("restore", recent(version), more) };
}

/** This Milvus deletes the objects that etcd does not know within 30 seconds. */
export function checkedPrograms(version) {
  // Newer releases look for such objects at a separate interval, in hours.
  const scan = isAtLeast(version, "2.3.15") ? '; DATACOORD_GC_SCANINTERVAL "0.003"' : "";
  const checked = `cluster live-data-check standalone <
  milvus ${version}
  storage ${usualQueue(version)}
  standalone {
    variables { DATACOORD_GC_INTERVAL "10"; DATACOORD_GC_MISSINGTOLERANCE "20"; DATA_CHECK_SECONDS "2"${scan} }
  }
  ${quickStart}
  expose client 127.0.0.1:${ports["data-check"]}
  backup { to "./backups"; keep 1 }
  target compose { out "."; data all "./volumes" }
>
`;
  const unchecked = withLine(checked.replace("woodpecker", "rocksmq"), "data-check off");
  return { checked, unchecked };
}

export function sharedNetworkPrograms(version) {
  const first = `cluster live-shared-network standalone <
  milvus ${version}
  storage ${usualQueue(version)}, etcd, minio
  ${quickStart}
  expose client 127.0.0.1:${ports["shared-network"]}
  target compose { out "milvus"; join "live-shared-network-app_default" { members standalone } }
>
`;
  return { first };
}

/** Makes the first edit of a recipe, with other words for the manual's examples. */
function afterRecipe(program, blocks, ...words) {
  const { text } = blocks.find(({ lang }) => lang === "diff");
  return edited(
    program,
    words.reduce((edit, [old, now]) => edit.replaceAll(old, now), text),
  );
}

const queueWords = (program) => ["storage woodpecker", /storage \w+(?=,)/.exec(program)[0]];

export function recipePrograms(version, bucket = `${anyHost}:9000`) {
  // A distributed cluster cannot use RocksMQ.
  const first = withLine(starterOf("recipes", version, "development", "kafka"), shortSessions);
  const onS3 = afterRecipe(
    first,
    recipe("moving-data", "Move from MinIO to S3"),
    queueWords(first),
    withBucket(bucket),
    ["my-bucket", "vectors"],
  );
  const distributed = afterRecipe(
    first,
    recipe("moving-data", "Go from standalone to distributed"),
  );
  const [{ text }] = recipe("integration-tests", "Start a temporary Milvus in CI");
  return { first, distributed, onS3, inCi: forRelease(text, version) };
}

export function seaweedPrograms(version) {
  const first = withLine(starterOf("seaweedfs", version), shortSessions);
  return {
    first,
    moved: afterRecipe(
      first,
      recipe("moving-data", "Move from MinIO to SeaweedFS"),
      queueWords(first),
    ),
  };
}

export function kubernetesMovePrograms(version) {
  const name = "live-kubernetes-moves";
  const expose = `127.0.0.1:${ports["kubernetes-moves"]}`;
  // Woodpecker would lose rows on minio(4), and RocksMQ has a PVC that must move too.
  const onCompose = `cluster dev standalone <
  milvus ${version}
  storage rocksmq, etcd, minio
  ${quickStart}
  expose client ${expose}
  target compose { out "."; project ${name} }
>
`;
  const blocks = recipe("moving-data", "Move from Compose to Kubernetes");
  const onKubernetes = afterRecipe(onCompose, blocks, ["127.0.0.1:19530", expose], ["shop", name]);
  const replicated = replaced(onKubernetes, ["etcd, minio", "etcd(3), minio(4)"]);
  return { onCompose, onKubernetes, replicated };
}

export function securePrograms(version) {
  const newer = replaced(starterOf("secure", recent(version), "production"), [
    "// tls server",
    "tls server",
  ]);
  return { older: forRelease(newer, previousPatch(recent(version))), newer };
}

export function clientPrograms(version) {
  const withLogin = replaced(starterOf("clients", recent(version)), [
    "// authorization on",
    "authorization on",
  ]);
  return {
    withLogin,
    withTls: withLine(withLogin, 'tls server { certificate secret "milvus-tls" }'),
  };
}

export function standbyPrograms(version, host = anyHost) {
  const site = (name, port, more = "") => `cluster ${name} standalone extends base <
  expose client ${host}:${port}; target compose { out "${name}"; project live-standby-${name} }; ${more}
>`;
  const pair = `cluster base <
  milvus ${recent(version)}; host "${host}"
  authorization on { root secret "root" }; config { rootCoord.dmlChannelNum 4 }
>
${site("east", ports.standby)}
${site("west", ports.standby + 1, "standby-of east")}
`;
  return { pair };
}

export function embeddedPrograms(version) {
  const [, { text }] = recipe("existing-deployments", "Take over from `standalone_embed.sh`");
  const adopted = replaced(
    forRelease(text, version),
    ["cluster milvus", "cluster live-embedded"],
    ["client 19530", `client 127.0.0.1:${ports.embedded}`],
  );
  return { adopted };
}

export const storePassword = "test-password-1";

/** A Compose file as people write it. */
export function handWritten(journey, version) {
  return `name: live-${journey}
services:
  etcd:
    image: ${imageOf("etcd", lineName(version))}
    command: etcd -advertise-client-urls=http://etcd:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /etcd
    environment:
      - ETCD_QUOTA_BACKEND_BYTES=4294967296
    volumes:
      - ./volumes/etcd:/etcd
    healthcheck: {test: [CMD, etcdctl, endpoint, health], interval: 5s}
  minio:
    image: ${minioImage(version)}
    command: minio server /minio_data
    environment:
      MINIO_ROOT_USER: shop-user
      MINIO_ROOT_PASSWORD: ${storePassword}
    volumes:
      - ./volumes/minio:/minio_data
  standalone:
    image: ${milvusImage(version, false)}
    command: [milvus, run, standalone]
    user: "0"
    stop_grace_period: 5s
    environment:
      ETCD_ENDPOINTS: etcd:2379
      MINIO_ADDRESS: minio:9000
      MINIO_ACCESS_KEY_ID: shop-user
      MINIO_SECRET_ACCESS_KEY: ${storePassword}
      MQ_TYPE: rocksmq
      ROOTCOORD_DMLCHANNELNUM: "2"
      COMMON_SESSION_TTL: "10"
      LOG_ASYNCWRITE_ENABLE: "false"
    volumes:
      - ./volumes/milvus:/var/lib/milvus
    ports:
      - 127.0.0.1:${ports[journey]}:19530
    healthcheck: {test: [CMD, curl, -f, "http://localhost:9091/healthz"], interval: 5s, start_period: 180s}
    depends_on: [etcd, minio]
`;
}

/** For each file of test/live/ that starts something: its programs and its hand-written files. */
export const journeys = {
  readme: readmePrograms,
  prod: prodPrograms,
  compose: (version) => lifePrograms(version, "compose"),
  k8s: (version) => lifePrograms(version, "k8s"),
  helm: (version) => lifePrograms(version, "helm"),
  gitops: gitopsPrograms,
  scripts: scriptPrograms,
  backups: backupPrograms,
  restore: restorePrograms,
  "data-check": checkedPrograms,
  "shared-network": sharedNetworkPrograms,
  recipes: recipePrograms,
  seaweedfs: seaweedPrograms,
  "kubernetes-moves": kubernetesMovePrograms,
  secure: securePrograms,
  clients: clientPrograms,
  standby: standbyPrograms,
  embedded: embeddedPrograms,
  tutorial: (version) => ({
    first: starterOf("tutorial", version),
    onKubernetes: forRelease(starter("standalone", "k8s", "live-tutorial", "development"), version),
  }),
  doctor: (version) => ({ file: handWritten("doctor", version) }),
  import: (version) => ({ file: handWritten("import", version) }),
  refused: () => ({ file: fileWith("") }),
};
