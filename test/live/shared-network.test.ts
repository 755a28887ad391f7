/** Milvus on the network of an application that has its own `minio` and `etcd`. */
import { expect, test } from "vitest";
import { imageOf } from "../../src/catalog/images.ts";
import { lineName } from "../../src/catalog/version.ts";
import { openJourney } from "./cluster.ts";
import { minioImage, sharedNetworkPrograms } from "./programs.ts";

const cluster = openJourney("shared-network");
const application = `name: ${cluster.name}-app
services:
  minio: { image: "${minioImage(cluster.version)}", command: minio server /data }
  etcd:
    image: ${imageOf("etcd", lineName(cluster.version))}
    command: etcd --data-dir /data --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
`;
const up = "cd milvus; docker compose up -d --wait";
const keysIn = (file) =>
  cluster.shell(`docker compose -f ${file} exec -T etcd etcdctl get --prefix --keys-only by-dev`);

test("with the plain host names of 0.8, Milvus writes to the application's stores", async () => {
  cluster.write("application.yaml", application);
  cluster.write("cluster.mvs", sharedNetworkPrograms(cluster.version).first);
  await cluster.shell(`docker compose -f application.yaml up -d
    milvusc build; sed -i 's/-of-${cluster.name}//g' milvus/compose.yaml; ${up}`);
  await cluster.fill();
  expect(await keysIn("milvus/compose.yaml")).toBe("");

  // The data check writes its record some seconds after the first collection.
  await cluster.shell(`cd milvus
    docker compose exec -T standalone timeout 60 sh -c 'until grep -qs _ /data-check/held; do sleep 1; done'`);
});

test("the doctor's steps bring the data back, and Milvus then needs only its own stores", async () => {
  await cluster.shell("milvusc build --force");
  expect((await cluster.attempt(up)).isGood).toBe(false);

  const { text } = await cluster.attempt("cd milvus; milvusc doctor");
  expect(text).toContain("error[shadowed-store]: Milvus is missing data");
  await cluster.shell(/^ *\(set -e$.*?^ *\)$/ms.exec(text.replace(/^ *\$ /gm, ""))[0]);

  await cluster.shell(`docker compose -f application.yaml up -d; ${up}`);
  const foreignKeys = await keysIn("application.yaml");
  await cluster.expectRows();
  await cluster.client("fill", "--collection=later");
  expect((await keysIn("application.yaml")).match(/root-coord.*/g)).toEqual(
    foreignKeys.match(/root-coord.*/g),
  );
});
