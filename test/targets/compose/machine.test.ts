/** What differs between machines: SELinux, HTTP proxies, and Compose tools that ignore `configs`. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { compiled, type Tree } from "./support.ts";

const standalone = (body: string) => `cluster a standalone < milvus 2.6.27; ${body} >`;

async function emitted(program: string): Promise<string> {
  const words = ["build", "a.mvs", "--target", "compose"];
  return (await milvusc(words, { files: { "a.mvs": program } })).output;
}

describe("the standalone", () => {
  test("has under 120 lines of text without the data check, and one block for logging", async () => {
    const text = await emitted(standalone("data-check off"));
    const unsynced = await emitted(standalone("data-check off; storage minio { sync off }"));
    const countLines = (file: string) => file.split("\n").filter(Boolean).length;
    expect(countLines(unsynced)).toBeLessThanOrEqual(118);
    // By default, one variable makes MinIO sync its writes.
    expect(countLines(text)).toBe(countLines(unsynced) + 1);
    expect(text.match(/logging:/g)).toHaveLength(1);
    expect(text).toMatch(/# .*\n.*seccomp:unconfined/);
  });
});

describe("`selinux`", () => {
  /** The label of each bind mount, by service and source. */
  function labels(program: string): Record<string, string | undefined> {
    const { services, secrets } = compiled(program).file;
    expect(secrets).toBeUndefined();
    const all = Object.entries<Tree>(services).flatMap(([name, { volumes = [] }]) =>
      volumes.flatMap((one: Tree) => {
        // Docker Compose drops the label of a mount that it may not create.
        if (typeof one !== "string")
          return [[`${name} ${one.source}`, one.bind.create_host_path && one.bind.selinux]];
        const [source, , mode] = one.split(":");
        return one.startsWith(".") ? [[`${name} ${source}`, mode]] : [];
      }),
    );
    return Object.fromEntries(all);
  }
  const body = (choice: string) => `tls server { certificate secret c }; expose standalone.rest off
    standalone { mount "/a" { from "./a" } }; storage kafka
    target compose { data all "./v"; data minio env DIR "./m"; selinux ${choice} }`;

  test("`shared` labels every bind mount", () => {
    const found = labels(standalone(body("shared")));
    expect(new Set(Object.values(found))).toEqual(new Set(["z"]));
    for (const source of ["./v/data-check", "./secrets/c/tls.key", "./a"])
      expect(found).toHaveProperty([`standalone ${source}`]);
  });

  test("`private` keeps `z` where a second container needs the folder", () => {
    expect(labels(standalone(body("private")))).toMatchObject({
      "etcd ./v/etcd": "Z",
      "minio ${DIR:-./m}": "Z",
      "kafka ./v/kafka": "z",
      "kafka-owner ./v/kafka": "z",
      "standalone ./v/data-check": "z",
      "data-check ./v/data-check": "z",
      "standalone ./a": "z",
    });
  });

  test("`private` keeps `z` for a folder of all replicas", () => {
    const found = labels(`cluster a distributed < milvus 2.6.27; querynode x2
      target compose { data all "./v"; selinux private } >`);
    expect(found["querynode ./v/data-check"]).toBe("z");
  });

  test("a label in the name of a folder is a warning", () => {
    const { said } = compiled(standalone('target compose { data all "./volumes:z" }'));
    expect(said).toContain('warning[unsupported-by-compose] ":z"');
  });

  test.each(["shared", "private"])("`import` keeps %s", async (choice) => {
    const text = await emitted(standalone(`target compose { data all "./v"; selinux ${choice} }`));
    const files = { "compose.yaml": text.replace(/^#.*\n/gm, "") };
    expect((await milvusc(["import", "compose.yaml"], { files })).output).toContain(
      `selinux ${choice}\n`,
    );
  });
});

describe("an HTTP proxy of the engine", () => {
  const ranges = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16";

  test("is not used between our services, and stays for the outside", () => {
    const { services } = compiled(standalone("attu; storage etcd(3)")).file;
    const direct = (name: string) => {
      const { NO_PROXY, no_proxy } = services[name].environment;
      expect(no_proxy).toBe(NO_PROXY);
      return NO_PROXY;
    };
    expect(["etcd-0", "minio"].map(direct)).toEqual(["*", "*"]);
    expect(direct("standalone")).toBe(
      `localhost,etcd,etcd-0,etcd-1,etcd-2,minio,${ranges},\${NO_PROXY:-}`,
    );
    expect(direct("attu")).toBe(`localhost,standalone,${ranges},\${NO_PROXY:-}`);
  });

  test("is left to a program that has proxy variables", () => {
    const { services } = compiled(standalone('standalone { variables { no_proxy "*" } }')).file;
    expect(services.standalone.environment).toMatchObject({ no_proxy: "*" });
    expect(services.standalone.environment).not.toHaveProperty("NO_PROXY");
  });
});

describe("without `configs`", () => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-settings-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  /** Runs the first four words of a command around `echo started`, with one path moved. */
  function run(words: string[], path: string, moved: string, environment = {}) {
    const [shell = "", ...rest] = words
      .slice(0, 4)
      .map((word) => word.replaceAll("$$", "$").replaceAll(path, moved));
    return spawnSync(shell, [...rest, "echo", "started"], {
      encoding: "utf8",
      timeout: 30_000,
      env: { PATH: process.env.PATH, ...environment },
    });
  }
  const { services, configs } = compiled(
    standalone("config { proxy.maxNameLength 12 }; monitor; data-check off"),
  ).file;
  const { command, environment } = services.standalone;
  const milvus = (file: string) =>
    run(command, "/milvus/configs/user.yaml", file, { USER_YAML: environment.USER_YAML });

  test("Milvus writes its file before it starts", () => {
    expect(milvus(join(folder, "new.yaml")).stdout).toBe("started\n");
    expect(readFileSync(join(folder, "new.yaml"), "utf8")).toBe(
      `${configs["user.yaml"].content}\n`,
    );
  });

  test("Milvus never overwrites a file that somebody has mounted", () => {
    writeFileSync(join(folder, "own.yaml"), "mine");
    expect(milvus(join(folder, "own.yaml")).stdout).toBe("started\n");
    expect(readFileSync(join(folder, "own.yaml"), "utf8")).toBe("mine");
  });

  test("Milvus does not start if it cannot write the file", () => {
    expect(milvus(join(folder, "missing", "user.yaml"))).toMatchObject({ status: 1, stdout: "" });
    expect(existsSync(join(folder, "missing"))).toBe(false);
  });

  test.each(["prometheus", "grafana"])("%s refuses to start, with the reason", (name) => {
    const { entrypoint, configs: mounts } = services[name];
    const { target } = mounts.at(-1);
    const refused = run(entrypoint, target, join(folder, "none"));
    expect(refused).toMatchObject({ status: 1, stdout: "" });
    expect(refused.stderr).toMatch(new RegExp(`^${name} is not started: .*podman-compose ignores`));
    expect(run(entrypoint, target, folder).stdout).toBe("started\n");
  });

  test("`check` and `import` see through what we add", async () => {
    const text = await emitted(
      standalone("expose client 127.0.0.1:19530; config { proxy.maxNameLength 12 }"),
    );
    const files = { "compose.yaml": text.replace(/^#.*\n/gm, "") };
    expect(await milvusc(["check", "compose.yaml"], { files })).toMatchObject({
      exit: 0,
      errors: "",
    });
    const { output, errors } = await milvusc(["import", "compose.yaml"], { files });
    expect(output).toContain("proxy.maxNameLength 12");
    expect(output + errors).not.toMatch(/USER_YAML|no_proxy/i);
  });
});
