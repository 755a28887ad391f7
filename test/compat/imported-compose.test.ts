/** A Compose project that 0.12 imported in place keeps its volumes, also through the fix of `fixed-volume-name`. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../support/command-line.ts";
import { frozenFiles } from "./releases.ts";

const frozen = frozenFiles("46a14dc0", "imported-0.12");
const emittedOf = (files) => parse(files["milvus/compose.yaml"], { merge: true });

/** The real name and the path of each store's volume, read without the product's readers. */
function mountsOf(files, project) {
  const { services, volumes } = emittedOf(files);
  return ["etcd", "minio", "standalone"].map((service) => {
    const [key, path] = services[service].volumes[0].split(":");
    return `${volumes[key].name ?? `${project}_${key}`}:${path}`;
  });
}

const expectedIn = (project) =>
  ["etcd_data:/etcd", "minio_data:/data", "milvus_data:/var/lib/milvus"].map(
    (mount) => `${project}_${mount}`,
  );

async function build(files) {
  const ran = await milvusc(["build", "--fix"], { files });
  expect(ran.exit, ran.errors).toBe(0);
  expect(ran.files["docker-compose.yml"]).toBe(frozen["docker-compose.yml"]);
  return ran;
}

test("the unedited program keeps its volumes, and its stores only get the hardening and syncing", async () => {
  const { files, errors } = await build(frozen);

  expect(mountsOf(files, "shop")).toEqual(expectedIn("shop"));
  for (const store of ["etcd", "minio"])
    expect(emittedOf(files).services[store]).toEqual({
      ...emittedOf(frozen).services[store],
      environment: {
        ...emittedOf(frozen).services[store].environment,
        ...(store === "minio" && { MINIO_FS_OSYNC: "on" }),
      },
      cap_drop: ["ALL"],
      cap_add: ["DAC_OVERRIDE", "FOWNER"],
      security_opt: ["no-new-privileges:true"],
    });
  expect(errors).toContain("warning[interrupted-service]");
});

test("the edit that check offers keeps them, and gives another project its own", async () => {
  const { errors } = await milvusc(["check"], { files: frozen });
  expect(errors).toContain("warning[fixed-volume-name]");

  let program = frozen["cluster.mvs"];
  for (const [, fix, head] of errors.matchAll(/`((data \w+) key [^`]*)`/g))
    program = program.replace(new RegExp(`${head} .*`), fix);
  const ran = await build({ ...frozen, "cluster.mvs": program });

  expect(ran.errors).toContain("warning[interrupted-service]");
  expect(ran.errors).not.toContain("fixed-volume-name");
  for (const project of ["shop", "test"])
    expect(mountsOf(ran.files, project)).toEqual(expectedIn(project));
});
