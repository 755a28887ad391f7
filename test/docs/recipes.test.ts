/** Follows each recipe of the manual on a machine in memory: its edits, its lines for `.env` and its `milvusc` commands. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { stableVersion } from "../../src/catalog/version.ts";
import { builtFolder, compose, k8s, programOf, stores, version } from "./built-folder.ts";
import { recipe, recipePages, recipesIn, singleRecipes, withVariables } from "./recipes.ts";

/** Returns the command that writes what this line would install or run. */
function withoutCluster(line: string): string | undefined {
  if (!line.startsWith("milvusc ") || line.includes("--delete-copy")) return undefined;
  return line
    .replace("apply --move", "build --script move.sh")
    .replace(/ apply(?: --upgrade \S+| --set-root-password)?/, " build");
}

/** Returns the files at the end, and all that milvusc has said. Only a build for a move's script may fail. */
async function follow(blocks, { program, files = {}, saveAs = "cluster.mvs" }) {
  const { host, read, edit, run } = await builtFolder(program);
  for (const [name, text] of Object.entries(files)) host.writeFile(name, text);
  let said = "";
  for (const { lang, text } of blocks) {
    if (lang === "diff") edit(text);
    if (lang === "dotenv") host.writeFile(".env", withVariables(read(".env") ?? "", text));
    if (lang === "mvs") host.writeFile(saveAs, text);
    if (lang === "yaml") host.writeFile("compose.override.yaml", text);
    for (const line of lang === "sh" ? text.split("\n").map(withoutCluster) : []) {
      if (line === undefined) continue;
      const { exit, output, errors } = await run(line);
      expect(exit, line + errors).toBe(line.includes("build --script") ? 1 : 0);
      said += output + errors;
    }
  }
  // The recipe has set each variable that its edit needs.
  expect(said).not.toMatch(/\n {2}(?:Add|Copy) .*\.env/);
  return { said, ...host.files() };
}

const withLogin = programOf(
  "standalone",
  version,
  recipe("passwords", "Reset a forgotten root password")[0].text,
  compose,
);

/** For each recipe: its situation if that is not the usual one, and texts that files, or what milvusc `said`, must have. */
const expectations = {
  "Add query nodes": {
    program: programOf("distributed", version, "querynode x2", k8s),
    has: { "deployment-querynode.yaml": ["replicas: 4"] },
  },
  "Give Milvus more memory": { has: { said: ["8Gi"] } },
  "Restart Milvus": { has: { "compose.yaml": ["RESTARTED"] } },
  "Set a configuration key": { has: { "compose.yaml": ["maxFieldNum: 128"] } },
  "Change Pulsar's retention": {
    program: programOf("standalone", version, "storage pulsar, etcd, minio", compose),
    has: { "compose.yaml": ['defaultRetentionTimeInMinutes: "4320"'] },
  },
  "Choose the subnet": { has: { "compose.yaml": ["\n  backend:", "\n  frontend:"] } },
  "Take over from `standalone_embed.sh`": {
    program: "",
    files: { "user.yaml": "log: {level: warn}" },
    has: {
      "compose.yaml": [
        "./volumes/milvus:/var/lib/milvus",
        "ETCD_DATA_DIR: /var/lib/milvus/etcd",
        "MQ_TYPE: rocksmq",
        "level: warn",
      ],
    },
  },
  "Open the web UIs": {
    has: { "compose.yaml": ['"127.0.0.1:9091:9091"', '"127.0.0.1:3000:3000"'] },
  },
  "Change the port": { has: { "compose.yaml": ['"127.0.0.1:19531:19530"'] } },
  "Raise the gRPC limit": { has: { "compose.yaml": [String(256 * 2 ** 20)] } },
  "Grow a disk": {
    program: programOf("standalone", version, stores, k8s),
    has: {
      "statefulset-etcd.yaml": ["storage: 20Gi"],
      said: ["`milvusc apply`", "milvusc explain disks"],
    },
  },
  "Move the data to another disk": {
    has: { "move.sh": ["/mnt/big/shop/etcd", "shop_minio"], "compose.yaml": ["- etcd:/etcd"] },
  },
  "Migrate with `apply --move`": {
    has: { "move.sh": ["etcd-2"], "compose.yaml": ["etcd(1)/by-dev"] },
  },
  "Move from MinIO to SeaweedFS": {
    has: { "move.sh": ["from minio to seaweedfs"], "compose.yaml": ["minio(1)"] },
  },
  "Move from MinIO to S3": {
    has: {
      "compose.yaml": ["s3.example.com:443 under my-bucket/files"],
      said: ["a-bucket", "docker compose run --rm data-check 'rm -f /data/is'"],
    },
  },
  "Go from standalone to distributed": {
    has: { "compose.yaml": ["\n  mixcoord:", "etcd(1)/by-dev minio(1)/a-bucket/files woodpecker"] },
  },
  "Move to another host": { has: { "backup.sh": ['"$HOME"/milvus-backups'] } },
  "Move from Compose to Kubernetes": {
    program: programOf("standalone", version, stores, "expose client 127.0.0.1:19530", compose),
    has: {
      "move.sh": ['"target":"k8s"', "minio"],
      "compose.yaml": ["\n  standalone:"],
    },
  },
  "Change the storage class, or shrink a disk": {
    program: programOf("standalone", version, stores, "target k8s {", 'out "."', "}"),
    has: {
      "move.sh": ["data-minio", "20Gi", "fast"],
      "statefulset-minio.yaml": ["100Gi"],
    },
  },
  "Turn on authentication": { has: { "compose.yaml": ['AUTHORIZATIONENABLED: "true"'] } },
  "Change the root password": {
    program: withLogin,
    has: { "compose.yaml": ["{MILVUS_ROOT_PASSWORD:"] },
  },
  "Reset a forgotten root password": {
    program: withLogin,
    has: {
      "compose.yaml": ["DEFAULTROOTPASSWORD: $", "# Data:   metadata in etcd under by-dev; "],
    },
  },
  "Replace `minioadmin`": { has: { "compose.yaml": ["MINIO_ROOT_PASSWORD: $"] } },
  "Upgrade Milvus": { has: { "compose.yaml": ["milvus:v3.0.8"] } },
  "Upgrade without stopping Milvus": {
    program: programOf("distributed", "milvus 2.6.26", k8s),
    has: { "deployment-proxy.yaml": [`milvus:v${stableVersion}`] },
  },
};

/** These change no files, so only a running cluster could follow them. */
const needCluster = [
  "Change a Secret",
  "Connect with TLS",
  "Renew a certificate",
  "Stop a cluster",
  "Empty a full queue",
  "Stop for more than a week",
  "Remove a cluster",
  "Roll back an upgrade",
  "Delete the rollback copy",
];

/** These sections of the pages are no recipes. Neither is the first, below the title, unless it has code. */
const background = [
  "Manage the queue's disk",
  "Prepare for a new Milvus version",
  "Before you upgrade to Milvus 3.0",
  "What the queue keeps",
  "After a long stop",
  "Before you migrate",
  "Undo a migration",
  "Where the rollback copy is",
];

const recipes = [
  ...recipePages.flatMap((page) =>
    [...recipesIn(page)]
      .filter(
        ([heading, blocks], index) =>
          blocks.length > 0 || (index > 0 && !background.includes(heading)),
      )
      .map(([heading, blocks]) => ({ page, heading, blocks })),
  ),
  ...Object.entries(singleRecipes).map(([heading, page]) => ({
    page,
    heading,
    blocks: recipe(page, heading),
  })),
];

test("the index links to each recipe", () => {
  const index = readFileSync("docs/operate/how-to.md", "utf8").replace(/\.\.\/\w+\//g, "");
  const isLinked = ({ page, heading }) => index.includes(`[${heading}](${page}.md#`);
  expect(recipes.filter((one) => !isLinked(one))).toEqual([]);
});

test.each(
  recipes.filter(({ heading, blocks }) => blocks.length > 0 && !needCluster.includes(heading)),
)("$page: $heading", async ({ heading, blocks }) => {
  const { has, ...situation } = expectations[heading];
  const result = await follow(blocks, situation);
  for (const [name, texts] of Object.entries(has))
    for (const text of texts) expect(result[name], name).toContain(text);
});

test("the recipe for `apply --move` also works on Kubernetes", async () => {
  const result = await follow(recipe("moving-data", "Migrate with `apply --move`"), {
    program: programOf("standalone", version, stores, k8s),
  });
  expect(result["move.sh"]).toMatch(/^#.*etcd.* 3\b/m);
  expect(result["kustomization.yaml"]).toContain("metadata in etcd under by-dev");
});
