/** Milvus on the network of an application that has services with the names of its stores. */
import { describe, expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

const program = (settings = 'join "shop_default" { members standalone }', more = "") =>
  `cluster dev standalone < milvus 2.6.27; expose client 127.0.0.1:19530; ${more}
    target compose { out "milvus"; project "vectors"; ${settings} } >`;

const application = (services, top = "name: shop") => `${top}\nservices:\n  ${services}\n`;
const withMinio = application("minio: { image: minio/minio }");

/** Builds the program, and takes out the aliases, which releases up to 0.8 did not write. */
async function earlierCluster(files = {}, text = program()) {
  const host = createMemoryHost({ files: { "cluster.mvs": text } });
  await milvuscOn(host, ["build"]);
  const plain = host.files()["milvus/compose.yaml"].replaceAll("-of-dev", "");
  for (const [name, content] of Object.entries({ ...files, "milvus/compose.yaml": plain }))
    host.writeFile(name, content);

  return (next = text) => {
    host.writeFile("cluster.mvs", next);
    return milvuscOn(host, ["build", "--force"]);
  };
}

describe("the first rebuild of a cluster that connected to plain names", () => {
  test("says how to find out whether Milvus has used another store, once", async () => {
    const rebuild = await earlierCluster();
    const { exit, errors } = await rebuild();
    expect(exit).toBe(0);
    expect(errors).toMatch(/\[manual-step\].*"etcd" and "minio".*"shop_default"/);
    expect(errors).toContain("milvusc doctor");
    expect((await rebuild()).errors).not.toContain("warning");
  });

  test.each([
    ["above it", { "compose.yaml": withMinio }],
    ["in a folder beside it", { "store/docker-compose.yml": withMinio }],
    ["named after its folder", { "shop/compose.yaml": application("minio: { image: a }", "") }],
    [
      "as an alias",
      {
        "compose.yaml": application(
          "s3: { image: a, networks: { default: { aliases: [minio] } } }",
        ),
      },
    ],
    [
      "as a container name in an override file",
      {
        "compose.yaml": application("s3: { image: a }"),
        "compose.override.yaml": application("s3: { container_name: minio }"),
      },
    ],
  ])("is refused if a project has the name %s", async (_, files) => {
    const { exit, errors } = await (await earlierCluster(files))();
    expect(exit).toBe(1);
    expect(errors).toMatch(/\[data-left-behind\].*"minio".*"shop_default"/);
    expect(errors).toMatch(/other_objects=\$\(running shop (?:minio|s3) .*mc mirror/s);
    expect(errors).not.toMatch(/--overwrite|--remove/);
  });

  test.each([
    ["on another network", application("minio: { image: a, networks: [inner] }")],
    ["in another project", application("minio: { image: a }", "name: blog")],
    [
      "as an alias on another network",
      application("s3: { image: a, networks: { default: {}, inner: { aliases: [minio] } } }"),
    ],
  ])("is not refused for a service that has the name %s", async (_, text) => {
    expect((await (await earlierCluster({ "compose.yaml": text }))()).exit).toBe(0);
  });

  test("is refused if it leaves the network instead", async () => {
    const rebuild = await earlierCluster({ "compose.yaml": withMinio });
    expect((await rebuild(program("restart unless-stopped"))).exit).toBe(1);
  });

  test("needs an `allow` for each store", async () => {
    const both = application("minio: { image: a }\n  etcd: { image: b }");
    const rebuild = await earlierCluster({ "compose.yaml": both });
    const allow = (store) => `allow data-left-behind for ${store} "copied";`;

    const { errors } = await rebuild(program(undefined, allow("minio")));
    expect(errors).toMatch(/\[data-left-behind\].*host "etcd"/);
    expect(errors).toContain("other_metadata=$(running shop etcd");
    expect((await rebuild(program(undefined, allow("minio") + allow("etcd")))).exit).toBe(0);
  });
});

test("a cluster that joins the network only now has nothing in the other store", async () => {
  const rebuild = await earlierCluster({ "compose.yaml": withMinio }, program("restart always"));
  const { exit, errors } = await rebuild(program());
  expect(exit).toBe(0);
  expect(errors).not.toMatch(/manual-step|at risk/);
});

describe("check of a hand-written file", () => {
  const milvus = (lines) => `${yamlOf(lines)}\nnetworks: { shop_default: { external: true } }\n`;
  const joined = "networks: [default, shop_default]";
  const check = async (files) =>
    (await milvuscOn(createMemoryHost({ files }), ["check", "milvus/compose.yaml"])).errors;

  test("names the application's service", async () => {
    const errors = await check({
      "compose.yaml": withMinio,
      "milvus/compose.yaml": milvus({ standalone: joined }),
    });
    expect(errors).toMatch(/\[ambiguous-host\].*"minio".*"shop_default".*compose\.yaml/);
    expect(errors).toMatch(/\[ambiguous-host\].*"standalone".*"etcd"(?!.*compose\.yaml)/);
  });

  test("is quiet once the help is followed", async () => {
    const errors = await check({
      "compose.yaml": withMinio,
      "milvus/compose.yaml": milvus({
        etcd: "networks: { default: { aliases: [vector-meta] } }",
        minio: "networks: { default: { aliases: [vector-files] } }",
        standalone: [
          joined,
          "ETCD_ENDPOINTS: vector-meta:2379",
          "MINIO_ADDRESS: vector-files:9000",
        ],
      }),
    });
    expect(errors).not.toContain("ambiguous-host");
  });
});
