/** One production cluster on Compose goes through each kind of move, with the script that `build --script` writes. */
import { expect, test } from "vitest";
import { recipe } from "../docs/recipes.ts";
import { openJourney } from "./cluster.ts";
import { productionValues, scriptPrograms } from "./programs.ts";

const cluster = openJourney("scripts");
cluster.login = ["--password", "Milvus"];
const programs = scriptPrograms(cluster.version);
const up = "docker compose up -d --wait";

async function writeMove(program) {
  cluster.write("cluster.mvs", program);
  expect(await cluster.refusalOf("milvusc build --script move.sh")).toContain("move.sh");
}

async function finishMove() {
  await cluster.shell("sh move.sh; milvusc build --check");
  await cluster.expectRows();
}

test("it starts", async () => {
  cluster.write("cluster.mvs", programs.first);
  cluster.write(".env", productionValues);
  await cluster.shell(`milvusc build; ${up}`);
  await cluster.fill();
});

test("another name: given up after Ctrl-C, and then run twice at once", async () => {
  await writeMove(programs.renamed);
  const given = await cluster.interrupt("sh move.sh", "Step 3 of 4", "INT");
  expect(given).toMatch(/Milvus is down.*sh move.sh back\n$/s);
  expect((await cluster.attempt("milvusc doctor")).output).toMatch(
    /unfinished-procedure.*move\.sh/s,
  );
  expect(given).toContain(`Before: 1 collection with ${cluster.rows} rows`);
  await cluster.shell("sh move.sh back");
  await cluster.expectRows();

  const both = await cluster.shell("sh move.sh 2>&1 & sh move.sh 2>&1 || true; wait");
  expect(both.match(/The data was migrated|Nothing was changed/g), both).toEqual([
    "Nothing was changed",
    "The data was migrated",
  ]);
  await cluster.expectRows();
});

test("three members of etcd, killed after the first", async () => {
  await writeMove(programs.etcd);
  await cluster.interrupt("sh move.sh", "restored snapshot");
  await finishMove();
});

test("four members of MinIO with a new login, killed while both stores run", async () => {
  await writeMove(programs.minio);
  await cluster.refusalOf("sh move.sh");
  cluster.write(
    ".env",
    `${productionValues}OTHER_ACCESSKEY=other\nOTHER_SECRETKEY=-test-password-2\n`,
  );
  await cluster.interrupt("sh move.sh", "objects have the same");

  // The old file still runs, and takes a row that the first copy lacks.
  await cluster.shell(up);
  await cluster.expectRows();
  await finishMove();
});

test("a lost member of each store is replaced as the manual says", async () => {
  const [{ text }] = recipe("lost-node", "Replace a replica that lost its disk");
  await cluster.shell(`docker compose down --timeout 10
    docker volume rm $name-renamed_etcd-0 $name-renamed_minio-0\n${text}`);
  await cluster.shell(up);
  await cluster.expectRows();
});

test("back to single members, in a folder that .env names", async () => {
  await cluster.shell("echo 'DATA_DIR=./my data' >>.env");
  await writeMove(programs.folder);
  await cluster.interrupt("sh move.sh", "standalone: copied");
  await finishMove();
  await cluster.shell("[ -d 'my data/etcd' ] && [ ! -e default ]");
});
