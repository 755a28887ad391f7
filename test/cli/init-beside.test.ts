/** `init` and `build` in the folder of an application. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const plain = "name: shop\nservices:\n  web:\n    image: shop:1\n";
const crowded = `name: shop
networks: {backend: {}}
volumes: {minio: {}}
services:
  minio: {image: "example/minio:1", volumes: ["minio:/data"], networks: [backend]}
  proxy: {image: "nginx:1"}
  web:
    image: shop:1
`;

test.each([
  ["init", plain],
  ["init", crowded],
  ["init distributed", crowded],
  ["init --as production", plain],
])("%s prints lines with which the project is right (%#)", async (words, application) => {
  const { files, errors } = await milvusc(words.split(" "), {
    files: { "docker-compose.yml": application },
  });
  expect(files["docker-compose.yml"]).toBe(application);
  expect(files["cluster.mvs"]).toContain("project shop //");

  const [include, ...ofService] = errors.match(/^ {2}.*\n/gm);
  const edited = include.trimStart() + application + ofService.map((line) => `  ${line}`).join("");
  const built = await milvusc(["build"], { files: { ...files, "docker-compose.yml": edited } });
  expect(built.errors).not.toMatch(/error|warning/);
  expect(built.files["milvus/compose.yaml"]).toContain("\n  milvus:\n");
  expect(built.files["compose.yaml"]).toBeUndefined();
  expect(built.files["milvus/.gitattributes"]).toContain("/data-check.yaml linguist-generated\n");
  expect(/MILVUS_TOKEN: "root:\$\{MILVUS_ROOT_PASSWORD\}"/.test(edited)).toBe(
    words.endsWith("production"),
  );
  expect(built.errors).not.toContain("milvus/.env");
});

test("a file without a name gets none, so that each checkout keeps its volumes", async () => {
  const { errors } = await milvusc(["init"], {
    files: { "compose.yaml": plain.replace("name: shop", "") },
  });
  expect(errors).toContain("compose.yaml:\n  include: [milvus/compose.yaml]");
  expect(errors).not.toContain("name:");
});

test("beside a Milvus, init leads to import, and keeps away from its project", async () => {
  const application = `${plain}  db: {image: "milvusdb/milvus:v2.6.27"}\n`;
  const { files, errors } = await milvusc(["init"], { files: { "compose.yml": application } });
  expect(errors).toContain("milvusc import compose.yml --in-place");
  expect(files["cluster.mvs"]).toMatch(/out "milvus".*project shop-milvus/s);
});

test("build does not hide an application, even one without data", async () => {
  const started = await milvusc(["init"]);
  const { files, errors } = await milvusc(["build"], {
    files: { ...started.files, "docker-compose.yml": plain },
  });
  expect(errors).toMatch(
    /^error\[data-left-behind\].*docker-compose.yml.*include: \[milvus\/compose.yaml\]/s,
  );
  expect(files["compose.yaml"]).toBeUndefined();
});
