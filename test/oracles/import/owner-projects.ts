/** Draws an application's Compose project with Milvus, and ways in which its team runs it. */
import * as fc from "fast-check";
import { stringify } from "yaml";
import { variable } from "../../review/import/files.ts";

export const main = "docker-compose.yml";
const override = "docker-compose.override.yml";
const production = "docker-compose.prod.yml";

const oneOf = (words: string) => fc.constantFrom(...words.split(" "));

/** What a further file changes. */
const amendment = oneOf("none none none app port login password folder volume limit extends");

export const traits = fc.record({
  name: oneOf("folder folder folder file env"),
  data: oneOf("key key key fixed project external options folder variable"),
  stores: oneOf("official own own embedded"),
  profiles: oneOf("none none all milvus attu"),
  password: oneOf("public text default optional required env_file"),
  login: oneOf("off on variable"),
  port: oneOf("fixed default optional"),
  container: oneOf("none fixed project"),
  sharesVolume: fc.boolean(),
  override: amendment,
  isOverrideIgnored: fc.boolean(),
  production: amendment,
});

export const way = fc.record({
  project: oneOf("folder folder flag variable"),
  profiles: fc.constantFrom("*", "*", "vectors", "tools", ""),
  files: fc.constantFrom([], [], [main], [main, production], [main, override, production]),
  env: oneOf("absent example own"),
});

const loginKey = "COMMON_SECURITY_AUTHORIZATIONENABLED";

/** Each person's `.env` has other values. */
export function envOf({ name, password }, person: string, port: number): string {
  const lines = [`STORE_KEY=key-of-${person}`, `PORT=${port}`, `DATA=/srv/${person}`];
  lines.push(`LOGIN=${person === "colleague"}`);
  if (name === "env") lines.push(`COMPOSE_PROJECT_NAME=${person}`);
  if (password === "env_file")
    lines.push(`MINIO_ROOT_PASSWORD=key-of-${person}`, `MINIO_SECRET_ACCESS_KEY=key-of-${person}`);
  return `${lines.join("\n")}\n`;
}

/** Returns the files of the importer's checkout, among them those that Git ignores. */
export function filesOf(drawn): Record<string, string> {
  const documents = {
    [main]: mainFile(drawn),
    [override]: amendmentOf(drawn, drawn.override),
    [production]: amendmentOf(drawn, drawn.production),
    "embed.yaml": drawn.stores === "embedded" && { "quota-backend-bytes": 8589934592 },
  };
  const texts = Object.entries(documents)
    .filter(([, document]) => document)
    .map(([name, document]) => [name, stringify(document, { aliasDuplicateObjects: false })]);
  return {
    ...Object.fromEntries(texts),
    ".gitignore": `.env\n${drawn.isOverrideIgnored ? override : ""}\n`,
    ".env": envOf(drawn, "importer", 19531),
    ".env.example": envOf(drawn, "example", 19532),
  };
}

const objectsPath = ({ stores }) => (stores === "official" ? "/minio_data" : "/data");
const hasVolumes = ({ data }) => data !== "folder" && data !== "variable";

function mainFile(drawn) {
  const base =
    { folder: "./volumes/", variable: `${variable("DATA:-.")}/volumes/` }[drawn.data] ?? "";
  const declare = (key) =>
    ({
      fixed: { name: `shop_${key}` },
      project: { name: `${variable("COMPOSE_PROJECT_NAME")}-${key}` },
      options: {
        driver: "local",
        driver_opts: { type: "none", o: "bind", device: `./${key}` },
        labels: ["backup=daily"],
      },
      external: { external: true },
    })[drawn.data] ?? null;
  const keys = hasVolumes(drawn) ? ["meta", "objects", "queue"] : [];
  const shared = drawn.sharesVolume ? [`${base}queue:/queue:ro`] : [];

  return {
    name: drawn.name === "file" ? "store" : undefined,
    services: {
      db: { image: "postgres:17", volumes: ["orders:/var/lib/postgresql/data", ...shared] },
      ...clusterOf(drawn, base),
      attu: {
        image: "zilliz/attu:v2.5.12",
        environment: { MILVUS_URL: "milvus:19530" },
        ports: ["127.0.0.1:8000:3000"],
        profiles: { all: ["vectors"], attu: ["tools"] }[drawn.profiles],
      },
    },
    volumes: { orders: null, ...Object.fromEntries(keys.map((key) => [key, declare(key)])) },
  };
}

function clusterOf(drawn, base: string) {
  const port = { fixed: 19530, default: variable("PORT:-19530"), optional: variable("PORT") };
  const containers = { fixed: "vectors", project: `${variable("COMPOSE_PROJECT_NAME")}-vectors` };
  const milvus = {
    image: "milvusdb/milvus:v2.5.27",
    container_name: containers[drawn.container],
    command: "milvus run standalone",
    profiles: drawn.profiles === "none" ? undefined : ["vectors", "full"],
    ports: [`127.0.0.1:${port[drawn.port]}:19530`],
    volumes: [`${base}queue:/var/lib/milvus`],
    environment: {
      [loginKey]: { on: "true", variable: variable("LOGIN:-false") }[drawn.login],
      COMMON_SECURITY_DEFAULTROOTPASSWORD: drawn.login === "off" ? undefined : "root-of-laptops",
    },
  };
  if (drawn.stores === "embedded") {
    milvus.volumes.push("./embed.yaml:/milvus/configs/embedEtcd.yaml");
    Object.assign(milvus.environment, {
      ETCD_USE_EMBED: "true",
      ETCD_DATA_DIR: "/var/lib/milvus/etcd",
      ETCD_CONFIG_PATH: "/milvus/configs/embedEtcd.yaml",
      COMMON_STORAGETYPE: "local",
    });
    return { milvus };
  }

  const password = {
    text: "only-for-laptops",
    default: variable("STORE_KEY:-only-for-laptops"),
    optional: variable("STORE_KEY"),
    required: variable("STORE_KEY:?"),
  }[drawn.password];
  const envFile = drawn.password === "env_file" ? { env_file: ".env" } : {};
  const profiles = drawn.profiles === "milvus" ? undefined : milvus.profiles;
  Object.assign(milvus.environment, {
    ETCD_ENDPOINTS: "etcd:2379",
    MINIO_ADDRESS: "minio:9000",
    MINIO_SECRET_ACCESS_KEY: password,
  });
  return {
    etcd: {
      image: "quay.io/coreos/etcd:v3.5.25",
      command: "etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379",
      volumes: [`${base}meta:/etcd`],
      profiles,
    },
    minio: {
      image: "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z",
      command: `minio server ${objectsPath(drawn)}`,
      environment: storeLogin(drawn, password),
      volumes: [`${base}objects:${objectsPath(drawn)}`],
      profiles,
      ...envFile,
    },
    milvus: { ...milvus, ...envFile, depends_on: ["etcd", "minio"] },
  };
}

function storeLogin(drawn, password) {
  return drawn.stores === "official" && drawn.password !== "env_file"
    ? { MINIO_ACCESS_KEY: "minioadmin", MINIO_SECRET_KEY: password ?? "minioadmin" }
    : { MINIO_ROOT_USER: "minioadmin", MINIO_ROOT_PASSWORD: password };
}

function amendmentOf(drawn, kind: string) {
  const ofStores = drawn.stores !== "embedded" && {
    password: {
      minio: { environment: storeLogin(drawn, "only-for-servers") },
      milvus: { environment: { MINIO_SECRET_ACCESS_KEY: "only-for-servers" } },
    },
    folder: { minio: { volumes: [`/srv/objects:${objectsPath(drawn)}`] } },
    limit: { etcd: { mem_limit: "3g" } },
  };
  const services = {
    app: { db: { ports: ["127.0.0.1:5432:5432"] } },
    port: { milvus: { ports: ["127.0.0.1:9091:9091"] } },
    login: { milvus: { environment: { [loginKey]: String(drawn.login !== "on") } } },
    extends: { copy: { extends: { file: main, service: drawn.sharesVolume ? "db" : "attu" } } },
    ...ofStores,
  }[kind];

  if (kind === "volume" && hasVolumes(drawn)) return { volumes: { queue: { name: "big-disk" } } };
  return services && { services };
}
