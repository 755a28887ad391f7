/** The README's blocks run as written, and it shows what its commands really print. `UPDATE=1` rewrites that. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { Terminal } from "./tutorial.ts";

const page = readFileSync("README.md", "utf8");
const blocksIn = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text]) => text);
const terminal = new Terminal();
afterAll(() => rmSync(terminal.home, { recursive: true }));

/** Hand-written values with a misspelt key. The branch changes their bucket. */
const values = `# milvusc place release=search namespace=prod chart=5.0.19
image: { all: { tag: v2.6.27 } }
cluster: { enabled: false }
pulsarv3: { enabled: false }
minio: { enabled: false }
externalS3:
  enabled: true
  host: s3.example.com
  port: 443
  useSSL: true
  useIAM: true
  bucketName: vectors
standalone:
  resource: { limits: { memory: 8Gi } }
`;

const split = `cluster prod distributed <
  milvus 2.6.27
  network front { members proxy }
  network back { members all except proxy }
>
`;

const application = `services:
  app: {image: example/app, depends_on: [milvus]}
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment:
      ETCD_USE_EMBED: "true"
      ETCD_DATA_DIR: /var/lib/milvus/etcd
      COMMON_STORAGETYPE: local
      DEPLOY_MODE: STANDALONE
    volumes: [./data:/var/lib/milvus]
`;

/** Each way in begins in a folder of its own. */
const waysIn = { "init &&": "new", "docker-compose.yml": "shop", "--as production": "production" };

/** What stands in for the programs that would install something, or that need a cluster. */
const standIns = `npm() { echo "npm $*"; }
npx() { "$@"; }
milvusc() { if [ "$1" = apply ]; then shift; set -- build "$@"; fi; command milvusc "$@"; }`;

test("each block is one command line, and all can be pasted in their order", async () => {
  const [line] = blocksIn("mvs");
  writeFileSync(`${terminal.home}/cluster.mvs`, line);
  for (const folder of Object.values(waysIn)) mkdirSync(`${terminal.home}/${folder}`);
  writeFileSync(`${terminal.home}/shop/docker-compose.yml`, application);

  for (const block of blocksIn("sh")) {
    expect(block.trimEnd()).not.toContain("\n");
    const [, folder = "."] = Object.entries(waysIn).find(([words]) => block.includes(words)) ?? [];
    const { isGood, output } = await terminal.paste(
      `cd ${terminal.home}/${folder}; set -o pipefail\n${standIns}\n${block}`,
    );
    expect(isGood, block + output).toBe(true);
    if (block.includes("build cluster.mvs")) expect(output).toContain("[unpinned-version]");
  }

  const read = (path: string) => readFileSync(`${terminal.home}/${path}`, "utf8");
  expect(read("compose/compose.yaml")).toMatch(/^# Size: +16 containers/m);
  expect(read("k8s/kustomization.yaml")).toContain("deployment-querynode.yaml");
  expect(read("new/compose.yaml")).toContain("127.0.0.1:19530");
  expect(read("shop/docker-compose.yml")).toContain("milvus/compose.yaml");
  expect(read("production/deploy/deployment-mixcoord.yaml")).toContain("milvus-root");
  expect(read("shop/docker-compose.yml.before-import")).toContain("restart: unless-stopped");
});

test("the output of check and diff", async () => {
  mkdirSync(`${terminal.home}/repository/milvus`, { recursive: true });
  writeFileSync(`${terminal.home}/repository/milvus/values.yaml`, values);
  await terminal.paste(`cd repository; git init -q -b main; git add .
    git -c user.name=test -c user.email=test@example.com commit -q -m values
    sed -i.old 's/: vectors/: vectors-eu/' milvus/values.yaml; rm milvus/values.yaml.old`);
  writeFileSync(`${terminal.home}/split.mvs`, split);
  let real = page;
  const blocks = [...page.matchAll(/```console\n\$ (.*?)\n.*?```/gs)];
  for (const [block, command] of blocks) {
    const { output } = await terminal.paste(
      `cd ${terminal.home}${command.includes(".mvs") ? "" : "/repository"}; ${command}`,
    );
    real = real.replace(block, () => `\`\`\`console\n$ ${command}\n${output}\`\`\``);
  }
  expect(blocks).toHaveLength(3);
  if (process.env.UPDATE) writeFileSync("README.md", real);
  else expect(page).toBe(real);
});
