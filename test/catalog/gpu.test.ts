/** The GPU image: which roles get it, what comes with it, and how the commands treat older and foreign files. */
import { describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { line25 } from "../../src/catalog/versions/2.5.ts";
import { adopted, imported, installed } from "../review/import/support.ts";
import { milvusc } from "../support/command-line.ts";
import { compileText } from "../support/compile.ts";

const devices = "NVIDIA_VISIBLE_DEVICES";
const program = (version, statements) =>
  `cluster a distributed < milvus ${version}; storage kafka; ${statements} >`;
const both = "querynode { gpu 1 }; datanode { gpu 1 }";

function rolesOf(version, statements) {
  const [{ deployment }] = compileText(program(version, statements)).resolved;
  return deployment.components.filter(({ product }) => product === "milvus");
}

const namesOf = (roles) => roles.map(({ name }) => name).sort();
const variableOf = (role, variable) => role.variables.find(({ name }) => name === variable)?.value;

test.each([
  ["2.4.24", "querynode { gpu 1 }; indexnode { gpu 1 }", []],
  ["2.5.0", "querynode { gpu 1 }; indexnode { gpu 1 }", ["mixcoord", "proxy"]],
  [
    "2.5.27",
    "rootcoord; datacoord; querycoord; indexnode { gpu 1 }",
    ["datacoord", "proxy", "querynode"],
  ],
  ["2.6.27", both, ["mixcoord", "proxy", "streamingnode"]],
  ["3.0.0", "querynode { gpu 1 }", ["datanode", "mixcoord", "proxy", "streamingnode"]],
  ["2.6.27", `${both}; proxy { image "own/milvus:a" }`, ["mixcoord", "streamingnode"]],
  ["2.6.27", "proxy { gpu 1 }", []],
  ["2.6.27", "", []],
])("in %s, `%s` gives the GPU image without a device to %j", (version, statements, expected) => {
  const others = rolesOf(version, statements).filter(({ requirements }) => !requirements.gpu);
  const withImage = others.filter(({ image }) => image === `milvusdb/milvus:v${version}-gpu`);
  expect(namesOf(withImage)).toEqual(expected);

  const blind = rolesOf(version, statements).filter((role) => variableOf(role, devices) === "void");
  expect(namesOf(blind)).toEqual(expected);
});

test.each([
  ["2.6.27", both, undefined],
  ["2.6.27", "querynode { gpu 1 }", "HNSW_SQ"],
  ["2.6.9", "datanode { gpu 1 }", "HNSW"],
  [
    "2.6.27",
    "datanode { gpu 1 }; group hot { querynode { gpu 1 } }; group cold { querynode }",
    "HNSW_SQ",
  ],
  ["2.5.13", "querynode { gpu 1 }", "HNSW"],
  ["2.5.12", "querynode { gpu 1 }", undefined],
])("in %s, `%s` keeps AUTOINDEX at %s", (version, statements, index) => {
  const proxy = rolesOf(version, statements).find(({ name }) => name === "proxy");
  expect(JSON.parse(variableOf(proxy, "AUTOINDEX_PARAMS_BUILD") ?? "{}").index_type).toBe(index);
});

test("the user's own AUTOINDEX wins", async () => {
  const statements =
    'querynode { gpu 1 }; config { autoIndex.params.build "{\\"index_type\\": \\"IVF_FLAT\\"}" }';
  const files = { "a.mvs": program("2.6.27", statements) };
  const ran = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "out"], { files });
  expect(ran.files["out/compose.yaml"], ran.errors).toContain("IVF_FLAT");
  expect(ran.files["out/compose.yaml"]).not.toContain("HNSW");
});

test("so does one in the own values of the chart", async () => {
  const files = {
    "a.mvs": program("2.6.27", 'querynode { gpu 1 }; target helm { values "own.yaml" }'),
    "own.yaml": `extraConfigFiles:
  user.yaml: |
    autoIndex: { params: { build: '{"index_type": "IVF_FLAT"}' } }
`,
  };
  const { output, errors } = await milvusc(["build", "a.mvs", "--target", "helm"], { files });
  expect(output, errors).toContain("IVF_FLAT");
  expect(output).not.toContain("AUTOINDEX_PARAMS_BUILD");
});

describe.each(["compose", "k8s", "helm", "operator"])("on %s", (target) => {
  const build = (statements, files = {}) =>
    milvusc(["build", "a.mvs", "--target", target, "--out", "out"], {
      files: { ...files, "a.mvs": program("2.5.27", statements) },
    });
  const gpus = "querynode { gpu 1 }; indexnode { gpu 1 }";

  async function buildAsBefore() {
    const spy = vi.spyOn(line25.features, "indexTypesOfImage", "get").mockReturnValue(undefined);
    const { files } = await build(gpus).finally(() => spy.mockRestore());
    const older = ([path, text]) => [path, text.replace(/milvusc \d+\.\d+\.\d+/, "milvusc 0.16.0")];
    return Object.fromEntries(Object.entries(files).map(older));
  }

  test("the GPU image for the other roles leaves the roles with a GPU running", async () => {
    const { output, errors } = await milvusc(["diff", "out", "a.mvs"], {
      files: await buildAsBefore(),
    });
    expect(output, errors).toMatch(/proxy.*NVIDIA_VISIBLE_DEVICES unset -> void/);
    expect(output).not.toMatch(/querynode|indexnode/i);
  });

  test("a written `image` keeps each role as it was", async () => {
    const image = `image "milvusdb/milvus:v2.5.27${target === "helm" ? "-gpu" : ""}"`;
    const kept = program("2.5.27", `${gpus}; proxy { ${image} }; mixcoord { ${image} }`);
    const files = { ...(await buildAsBefore()), "a.mvs": kept };
    expect((await milvusc(["diff", "out", "a.mvs"], { files })).output).toContain(
      "nothing changes",
    );
  });

  test("the first `gpu` hides the devices from the other roles", async () => {
    const files = { ...(await build("")).files, "a.mvs": program("2.5.27", gpus) };
    const { output, errors } = await milvusc(["diff", "out", "a.mvs"], { files });
    expect(output, errors).toContain(devices);
  });

  test("check accepts the output", async () => {
    const { files } = await build(gpus);
    const { output, errors } = await milvusc(["check", "out"], { files });
    expect(output + errors).not.toMatch(/gpu-image-mismatch|NVIDIA/);
  });
});

describe("hand-written files", () => {
  const onGpu = "resources: { limits: { nvidia.com/gpu: 1 } }";
  const mixed = (version) => `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: a, namespace: shop }
spec:
  mode: cluster
  components:
    image: milvusdb/milvus:v${version}
    queryNode: { image: milvusdb/milvus:v${version}-gpu, ${onGpu} }
`;

  test.each([
    ["2.6.27", true],
    ["2.4.24", false],
  ])("check of a mixture in %s names the proxy: %s", async (version, isReported) => {
    const { output, errors } = await milvusc(["check", "m.yaml"], {
      files: { "m.yaml": mixed(version) },
    });
    expect(/gpu-image-mismatch\]: .*\bproxy\b/.test(output + errors), output + errors).toBe(
      isReported,
    );
  });

  test("an adopted resource keeps its mixture", async () => {
    const { emitted, report } = await adopted({ "m.yaml": mixed("2.6.27") });
    expect(parse(emitted, report).spec.components.image).toBe("milvusdb/milvus:v2.6.27");
    expect(emitted).not.toMatch(/NVIDIA|AUTOINDEX/);
  });

  test("adopted values with the GPU image get no variable", async () => {
    const values = `image: { all: { tag: v2.6.27-gpu } }\nqueryNode: { ${onGpu} }\n`;
    const { emitted, report } = await adopted({ "values.yaml": values }, ...installed("5.0.19"));
    expect(emitted, report).toContain("v2.6.27-gpu");
    expect(emitted).not.toMatch(/NVIDIA|AUTOINDEX/);
  });

  test("an imported Compose file keeps its mixture", async () => {
    const statements = `${both}; proxy { image "milvusdb/milvus:v2.6.27" }`;
    const files = { "a.mvs": program("2.6.27", statements) };
    const { output } = await milvusc(["build", "a.mvs", "--target", "compose"], { files });
    const { program: text } = await imported(
      { "compose.yaml": output.replace(/^#.*\n/gm, "") },
      "--project",
      "a",
    );

    const imagesOf = (source) =>
      Object.fromEntries(
        compileText(source).resolved[0].deployment.components.map(({ name, image }) => [
          name,
          image,
        ]),
      );
    expect(imagesOf(text)).toEqual(imagesOf(files["a.mvs"]));
  });
});
