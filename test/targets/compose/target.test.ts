/** Whole files, read as YAML 1.1 and as YAML 1.2, with hostile texts at each place. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { type Component, Deployment } from "../../../src/ir/schema.ts";
import { compose } from "../../../targets/compose/target.ts";
import { readStamp } from "../../../targets/shared/stamp.ts";
import { component, host, variables } from "./components.ts";
import { distributed, standalone } from "./deployments.ts";
import { extended } from "./extended.ts";
import { files, input, type Tree, tree } from "./support.ts";

const fixtures = { standalone: standalone(), distributed: distributed(), extended: extended() };

describe.each(Object.entries(fixtures))("%s", (fixture, deployment) => {
  test("is parsed to the value that was printed", () => {
    const text = files(deployment).get("compose.yaml") as string;
    for (const version of ["1.1", "1.2"] as const)
      expect(parse(text, { version, merge: true })).toEqual(tree(deployment));
    expect(text).not.toMatch(/container_name|^version:/m);
    expect(readStamp(text)).toMatchObject({ path: "compose.yaml" });
  });

  test("has only the expected diagnostics, and two runs give the same bytes", () => {
    expect(compose.supports(input(deployment)).map(({ message }) => message)).toEqual(
      fixture === "extended" ? [expect.stringMatching(/"backend".* mixcoord .* s3$/)] : [],
    );
    expect(files(deployment)).toEqual(files(Deployment.parse(structuredClone(deployment))));
  });

  test("all names in depends_on, networks, volumes, configs and secrets are declared", () => {
    const { services, networks, volumes = {}, configs = {}, secrets = {} } = tree(deployment);
    for (const service of Object.values<Tree>(services)) {
      for (const name of Object.keys(service.depends_on ?? {}))
        expect(services).toHaveProperty([name]);
      const on = service.networks as string[] | Record<string, unknown>;
      for (const name of Array.isArray(on) ? on : Object.keys(on))
        expect(networks).toHaveProperty([name]);
      for (const mount of (service.volumes ?? []) as unknown[]) {
        const source = typeof mount === "string" ? (mount.split(":")[0] as string) : ".";
        if (!/^[./~]/.test(source)) expect(volumes).toHaveProperty([source]);
      }
      for (const { source } of (service.configs ?? []) as { source: string }[])
        expect(configs).toHaveProperty([source]);
      for (const { source } of (service.secrets ?? []) as { source: string }[])
        expect(secrets).toHaveProperty([source]);
    }
  });
});

describe("hostile text", () => {
  const texts = [
    "on",
    "1e3",
    "0o7",
    "a: b",
    "# a",
    "{{ x }}",
    "$HOME",
    "$$",
    "a}b",
    "'\"",
    "ünï 数 🦀",
    "",
    "a\nb",
    " ",
  ];
  test.each(texts)("%j has each $ doubled", (text) => {
    const expected = text.replaceAll("$", "$$$$");
    const hostile: Component = component("one", {
      image: `image${text.trim()}`,
      command: [text],
      entrypoint: [[text, host("one")]],
      variables: variables({ A: text, B: [text, "|", text] }),
      health: {
        ...component("one", { image: "x" }).health,
        inside: { kind: "shell", line: text },
      },
      aliases: [`a${text}`],
      logging: { maxSize: `1${text}` },
    });
    const deployment = standalone({
      components: [hostile],
      networks: [{ name: "backend", internal: true, members: ["one"] }],
      publications: [],
      connections: [],
      startDependencies: [],
      configuration: { settings: [] },
      allowances: [{ code: "x", reason: text }],
    });
    const printed = files(deployment).get("compose.yaml") as string;
    for (const version of ["1.1", "1.2"] as const) {
      const { one } = parse(printed, { version }).services;
      expect(one).toMatchObject({
        image: `image${expected.trim()}`,
        command: [expected],
        entrypoint: [`${expected}one`],
        environment: { A: expected, B: `${expected}|${expected}` },
        healthcheck: { test: ["CMD-SHELL", expected] },
        networks: { backend: { aliases: [`a${expected}`] } },
        logging: { options: { "max-size": `1${expected}` } },
      });
    }
  });
});

test("the steps name the user that must be able to read the secret files, unless it is root", () => {
  const key = { secret: "milvus-tls", key: "tls.key", path: "/milvus/tls/tls.key" };
  const header = (draft: Partial<Component>) => {
    const one = component("one", { image: "x", secretFiles: [key], ...draft });
    const deployment = standalone({
      components: [one],
      networks: [{ name: "backend", internal: true, members: ["one"] }],
      publications: [],
      connections: [],
      startDependencies: [],
    });
    return files(deployment).get("install-milvus.txt");
  };
  expect(header({})).toMatch(/^Before: .* \.\/secrets\.$/m);
  expect(header({ user: { uid: 999, gid: 999 } })).toMatch(/^Before: .* \.\/secrets,.* 999\.$/m);
});

describe(".env.example", () => {
  test("exists if the user must set values, and has each name once", () => {
    expect([...files(standalone()).keys()]).toEqual(["compose.yaml"]);
    expect(files(distributed()).get(".env.example")).toContain(`
# MinIO's user, 3 characters or more
MILVUS_MINIO_ACCESSKEY=

# MinIO's password, 8 or more
MILVUS_MINIO_SECRETKEY=
`);
  });

  test("has optional values as comments", () => {
    const text = files(extended()).get(".env.example") as string;
    expect(text).toContain("\nOUR_EXCEPTIONS=\n");
    expect(text).toContain("\n# OUR_PROXY=http://p:3128/$1\n");
  });
});
