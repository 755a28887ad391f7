/** `mount`, on all targets. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";

async function built(body: string, target: string, mode = "standalone") {
  const files = { "a.mvs": `cluster a ${mode} < milvus 2.6.27; ${body} >` };
  const ran = await milvusc(["build", "a.mvs", "--target", target, "--out", "o"], { files });
  const texts = Object.entries(ran.files).flatMap(([path, text]) =>
    path.endsWith(".yaml") ? text : [],
  );
  const documents = texts.flatMap((text) =>
    parseAllDocuments(text, { merge: true }).map((one) => one.toJS()),
  );
  return { ...ran, text: texts.join("") + (ran.files["o/install-milvus.txt"] ?? ""), documents };
}

const both = `mount "/milvus/dicts" { from "dicts"; configmap dicts }
  mount "/milvus/key.json" { secret keys "key.json" }`;

describe("Compose", () => {
  test("mounts read-only, and does not make up a missing source", async () => {
    const { documents, errors } = await built(`standalone { ${both} }`, "compose");
    const common = { type: "bind", read_only: true, bind: { create_host_path: false } };
    expect(documents[0].services.standalone.volumes.slice(-2)).toEqual([
      { ...common, source: "./dicts", target: "/milvus/dicts" },
      { ...common, source: "./secrets/keys/key.json", target: "/milvus/key.json" },
    ]);
    expect(errors).toContain("  Create o/dicts, o/secrets/keys/key.json\n");
  });

  test("gives `roles` to every role, and a role's own to that role", async () => {
    const body = 'roles { mount "/a" { from "./a" } }; proxy { mount "/b" { from "/srv/b$" } }';
    const { services } = (await built(body, "compose", "distributed")).documents[0];
    const sources = (name: string) =>
      (services[name].volumes ?? []).flatMap((one: { source?: string }) => one.source ?? []);
    expect(["proxy", "querynode", "etcd"].map(sources)).toEqual([["./a", "/srv/b$$"], ["./a"], []]);
  });

  test("cannot mount only a ConfigMap", async () => {
    const { exit, errors } = await built('standalone { mount "/a" { configmap a } }', "compose");
    expect([exit, errors]).toEqual([
      1,
      expect.stringMatching(/^error\[unsupported-by-compose\].*ConfigMap "a"/m),
    ]);
  });
});

/** The objects in a tree that have both `volumes` and `volumeMounts`, or a container with the latter. */
// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
function mounted(tree: any): object[] {
  if (typeof tree !== "object" || tree === null) return [];
  const mounts = tree.volumeMounts ?? tree.containers?.[0]?.volumeMounts ?? [];
  const own = mounts.flatMap(({ name, ...mount }: { name: string }) => {
    const { name: _, ...volume } =
      tree.volumes?.find((one: { name: string }) => one.name === name) ?? {};
    return name.startsWith("mount-") && tree.volumes ? { ...mount, ...volume } : [];
  });
  return [...own, ...Object.values(tree).flatMap(mounted)];
}

describe.each(["k8s", "helm", "operator"])("%s", (target) => {
  test.each([
    ["standalone", "standalone"],
    ["distributed", "querynode"],
  ])("mounts a ConfigMap and a key of a Secret into a %s cluster", async (mode, role) => {
    const { documents, text } = await built(`${role} { ${both} }`, target, mode);
    expect(mounted(documents)).toEqual([
      { mountPath: "/milvus/dicts", readOnly: true, configMap: { name: "dicts" } },
      {
        mountPath: "/milvus/key.json",
        subPath: "key.json",
        readOnly: true,
        secret: { secretName: "keys", items: [{ key: "key.json", path: "key.json" }] },
      },
    ]);
    expect(text).toContain("kubectl --namespace a create configmap dicts --from-file=dicts\n");
    expect(text).toContain("create secret generic keys --from-file=key.json=key.json\n");
  });

  test("cannot mount only a path of the machine", async () => {
    const { exit, errors } = await built('standalone { mount "/a" { from "./a" } }', target);
    expect([exit, errors]).toEqual([1, expect.stringContaining("`configmap NAME`")]);
  });
});

test.each([
  'mount "/a"',
  'mount "a" { from "./a" }',
  'mount "/a/../milvus" { from "./a" }',
  'mount "/a" { configmap a; secret a }',
])("%s is an error", async (setting) => {
  const { exit, errors } = await built(`standalone { ${setting} }`, "compose");
  expect(exit).toBe(1);
  expect(errors.match(/^error.*|= help: .*/gm)).toMatchSnapshot();
  expect(errors).toContain("\n1 error\n");
});
