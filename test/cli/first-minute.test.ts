/** `init` and the first `build`, as a new user meets them. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { linesWith } from "../support/printed.ts";

const build = ["build", "cluster.mvs", "--target", "compose", "--out"];

/** The Compose file that `init` and `build` make in a folder. */
async function started(folder: string, files = {}, kind = "standalone") {
  const host = { ...createMemoryHost({ files }), cwd: `/work/${folder}` };
  const text = (await milvuscOn(host, ["init", kind])).files[`${folder}/cluster.mvs`] ?? "";
  const ran = await milvusc([...build, "."], { files: { "cluster.mvs": text } });
  expect(ran.errors).toMatch(/^.*\nwrote compose.yaml, /);
  expect(text).toContain(`cluster dev ${kind} <`);
  return parse(ran.files["compose.yaml"] ?? "", { merge: true });
}

describe("the project of `init`", () => {
  test.each([
    ["shop", "shop"],
    ["My Shop", "myshop"],
    ["shop.example_2", "shopexample_2"],
    ["3d", "3d"],
    ["shop/2024", "shop-2024"],
    ["x2", "x2"],
    ["env", "env"],
    ["a--b-", "a--b-"],
    ["shop/milvus", "shop-milvus"],
    ["wiki/milvus", "wiki-milvus"],
    ["wiki/deploy/vector-db", "wiki-deploy-vector-db"],
    ["wiki/Milvus 2.6", "wiki-milvus26"],
  ])("in %s is %s", async (folder, project) => {
    expect((await started(folder)).name).toBe(project);
  });

  test("differs between folders whose letters Compose would drop", async () => {
    const folders = [
      "商店",
      "维基",
      "商店/milvus",
      "维基/milvus",
      "商店app",
      "维基app",
      "café",
      "cafè",
      "!",
    ];
    const names = [];
    for (const folder of folders) names.push((await started(folder)).name);
    expect(new Set(names).size).toBe(folders.length);
    for (const name of names) expect(name).toMatch(/^[a-z][a-z-]*-[0-9a-f]{6}$/);
  });

  test("beside a Compose file is the name that its volumes have", async () => {
    const files = { "shop/app/compose.override.yaml": "services: {}" };
    expect((await started("shop/app", files)).name).toBe("app");
  });

  test("below a Compose file has the name of that folder too", async () => {
    const files = { "shop/docker-compose.yml": "services: {}" };
    expect((await started("shop/brain", files)).name).toBe("shop-brain");
  });
});

test.each([
  ["standalone", "standalone"],
  ["distributed", "balancer"],
])("`init %s` publishes on loopback only", async (kind, service) => {
  const { services } = await started("shop", {}, kind);
  const published = Object.keys(services).filter((name) => services[name].ports);
  expect(published).toEqual([service]);
  expect(services[service].ports).toEqual(["127.0.0.1:19530:19530"]);
});

describe("the next steps", () => {
  const program = (body: string) => `cluster a standalone < milvus 2.6.27; ${body} >`;
  const local = "expose client 127.0.0.1:19531";
  const login = `${local}; authorization on { root env ROOT }`;
  const steps = async (body: string, out = ".", files = {}) => {
    const ran = await milvusc([...build, out], {
      files: { "cluster.mvs": program(body), ...files },
    });
    return ran.errors.split("\nNext:\n")[1];
  };

  test("say what to set, how to start and where to connect", async () => {
    expect(await steps(`${login}; attu; expose attu 127.0.0.1:3000`, "my db")).toMatchSnapshot();
  });

  test("offer the web UI only while Milvus serves it", async () => {
    const metrics = `${local}; expose standalone.metrics 127.0.0.1:9091`;
    const closed = "config { common.security.managementMetricsOnly true }";
    expect(await steps(metrics)).toContain("127.0.0.1:9091/webui/");
    expect(await steps(`${metrics}; ${closed}`)).toContain(
      "Open:     http://127.0.0.1:9091/metrics\n",
    );
  });

  test.each([
    ["k8s", "kubectl apply -k ."],
    ["helm", "helm upgrade --install a "],
    ["operator", "kubectl apply -f milvus.yaml"],
  ])("end the first build for %s, and no later one", async (target, start) => {
    const words = ["build", "cluster.mvs", "--target", target, "--out", "my db"];
    const files = { "cluster.mvs": program('authorization on { root secret "root" }') };
    const first = await milvusc(words, { files });
    const text = first.errors.split("\nNext:\n")[1];
    expect(text).toContain(`  Run:      milvusc apply --target ${target} --out 'my db'\n`);
    expect(text).toMatch(/ {2}By hand: {2}see my db\/install-milvus.txt\n$/);
    expect(first.files["my db/install-milvus.txt"]).toContain(`\nStart:  ${start}`);
    expect(text.match(/create namespace a|create secret generic root|milvusc apply/g)).toEqual([
      "create namespace a",
      "create secret generic root",
      "milvusc apply",
    ]);
    expect((await milvusc(words, { files: first.files })).errors).not.toContain("Next");
  });

  test.each(["k8s", "helm", "operator"])(
    "give the address on %s, and say who is let in",
    async (target) => {
      const built = async (expose: string) => {
        const files = {
          "cluster.mvs": `cluster a standalone < milvus 2.6.27; authorization off; expose client ${expose} >`,
        };
        return await milvusc(["build", "--target", target, "--out", "."], { files });
      };
      const local = await built("127.0.0.1:19531");
      const [, service] = /Connect: +http:\/\/([\w-]+)\.a:19531, /.exec(local.errors);
      const steps = local.files["install-milvus.txt"];
      expect(steps).toContain(`kubectl --namespace a port-forward service/${service} 19531\n`);
      expect(steps).toContain("`clients namespace NAME { to client }`");
      const open = await built("19531");
      for (const { errors } of [local, open])
        expect(linesWith(errors, `//${service}.a:19531, `)).toMatchSnapshot();
      expect((await built("off")).errors).toMatch(/Connect: (?!.*http).*`expose client 19530`/);
    },
  );

  test.each(["compose", "k8s", "helm", "operator"])("fit on 15 rows on %s", async (target) => {
    const text =
      "cluster prod distributed < milvus 2.6.28; querynode x2; proxy x2; storage pulsar,minio(4),etcd(3) >";
    const host = createMemoryHost({ files: { "cluster.mvs": text } });
    const terminal = { ...host, errors: { ...host.errors, columns: 80 } };
    const { errors } = await milvuscOn(terminal, ["build", "--target", target, "--out", "deploy"]);
    const rows = errors.trimEnd().split("\n");
    expect(rows.length).toBeLessThanOrEqual(15);
    expect(rows.filter((row) => row.length > 80)).toEqual([]);
  });

  test.each(["k8s", "helm", "operator"])(
    "name the Ingress and its Secret on %s",
    async (target) => {
      const errorsWith = async (more: string) => {
        const block = `out "."; ingress "milvus.example.com" { class nginx; tls secret edge-cert }; ${more}`;
        const text = program(
          `authorization on { root generated secret root }; target ${target} { ${block} }`,
        );
        return (await milvusc(["build"], { files: { "cluster.mvs": text } })).errors;
      };
      expect(await errorsWith("")).toMatch(
        /create secret tls edge-cert .*Run: .*Through the Ingress: milvus\.example\.com\n/s,
      );
      const issued = await errorsWith(
        'annotate ingress standalone "cert-manager.io/cluster-issuer" "public"',
      );
      expect(issued).toContain("Run: ");
      expect(issued).not.toContain("edge-cert");
    },
  );

  describe("of several clusters on Helm", () => {
    const clusters = (body = "") =>
      ["a", "b"]
        .map(
          (name) =>
            `cluster ${name} distributed < milvus 2.6.27; ${body}; target helm { out "${name}" } >`,
        )
        .join("\n");
    const builds = async (body) => {
      const first = await milvusc(["build"], { files: { "cluster.mvs": clusters() } });
      const files = { ...first.files, "cluster.mvs": clusters(body) };
      return [first.errors, (await milvusc(["build"], { files })).errors];
    };

    test("show only the command that applies the files", async () => {
      const [first, second] = await builds("config { log.level debug }");
      expect(first).not.toMatch(/helm repo add|port-forward|preStop/);
      expect(second).toMatch(
        /\nNext, for cluster b:\n {2}Run: +milvusc apply --cluster b\n {2}By hand: +see b\/\S+\n$/,
      );
      expect(second).not.toContain("patch");
      expect(second.match(/^\d+ warning/gm)).toHaveLength(1);
    });

    test("repeat a patch that has changed", async () => {
      const [, second] = await builds("querynode { stop-timeout 10m }");
      expect(second).toMatch(/ patch deployment b-milvus-querynode .*:600/);
      expect(second).not.toContain("preStop");
    });

    test("do not offer the usual command for a change that leaves data behind", async () => {
      const [, second] = await builds('storage etcd(5); allow data-left-behind "empty"');
      expect(linesWith(second, "data at risk")).toMatchSnapshot();
      expect(second).not.toMatch(/Run:|Start:.*helm upgrade/);
    });
  });

  test("are one line for many clusters", async () => {
    const clusters = [1, 2, 3, 4].map(
      (n) =>
        `cluster c${n} standalone < milvus 2.6.27; authorization off; expose client 127.0.0.1:1953${n} >`,
    );
    const { errors } = await milvusc([...build, "out"], {
      files: { "cluster.mvs": clusters.join("\n") },
    });
    expect(errors).toMatch(/\n\nNext: .* out\/c1\/compose.yaml\n$/);
  });

  test("never copy over an existing .env, and name only what it lacks", async () => {
    const body = `${login}; storage minio { credentials secret "keys" }`;
    const text = await steps(body, ".", { ".env": "APP=1\nexport ROOT='x'\nKEYS_SECRETKEY=\n" });
    expect(text).toMatch(/^ {2}\w+ KEYS_ACCESSKEY, KEYS_SECRETKEY \w+ .env\b/);
  });

  test("point to the recipe if the folder above has a Compose file", async () => {
    const text = await steps(local, "milvus", { "compose.yaml": "services: {}" });
    expect(text).toContain("`milvusc explain application`");
  });

  test("say who reaches the port, and which line lets others in", async () => {
    const connectLines = async (body) => /^ *Connect:.*(?:\n {4,}.*)*/m.exec(await steps(body))[0];
    expect(await connectLines("")).toMatchSnapshot("closed");
    expect(await connectLines("authorization off; expose client 19530")).toMatchSnapshot("open");
  });

  test("name missing certificates, and the address on a shared network", async () => {
    const body = `expose client off; tls server { certificate secret "c" }
      target compose { join "apps" { members standalone }; alias standalone milvus }`;
    expect(await steps(body, ".", { "secrets/c/tls.crt": "" })).toMatchSnapshot();
  });

  test("of a later build only name a new variable, which is no refusal", async () => {
    const host = createMemoryHost({ files: { "cluster.mvs": program(local) } });
    await milvuscOn(host, [...build, "."]);
    host.writeFile("cluster.mvs", program(login));
    const { errors } = await milvuscOn(host, [...build, "."]);
    expect(errors).not.toMatch(/^(?:error|warning)\[refused|be applied/m);
    expect(errors).toMatch(/\n\nNext:\n {2}.*\.env\.example .*\.env .*ROOT\n$/);
    expect((await milvuscOn(host, [...build, "."])).errors).not.toContain("Next");
  });
});

describe("the emitted files", () => {
  const emitted = async (text: string) =>
    (await milvusc([...build, "."], { files: { "cluster.mvs": text } })).files;

  test.each([
    "standalone <",
    "standalone < standalone { memory 4Gi }",
    "standalone < storage embedded-etcd, local, rocksmq",
    "distributed < proxy x2",
  ])("count the containers that run: %s", async (start) => {
    const files = await emitted(`cluster a ${start}\n milvus 2.6.27 >`);
    expect(/^# Size: +(.*)/m.exec(files["compose.yaml"])[1]).toMatchSnapshot();
    expect(files["compose.yaml"]).toContain("\n# Manual: milvusc explain compose\n");
  });

  test("say what each variable is for", async () => {
    const files = await emitted(`cluster a standalone < milvus 2.6.27
      authorization on { root env ROOT }
      storage minio { credentials { access-key env WHO; secret-key env KEY } }
      standalone { variables { TZ env ZONE "UTC" } }
      target compose { data all env DIR } >`);
    expect(files[".env.example"].split("\n").slice(2).join("\n")).toMatchSnapshot();
  });
});

describe("a build to standard output", () => {
  const files = {
    "cluster.mvs": `cluster a standalone < milvus 2.6.27; authorization on { root secret "root" }
      tls server { certificate secret "c" }; config { common.security.managementMetricsOnly true } >`,
  };

  test.each([
    ["compose", "Set ROOT_PASSWORD in .env", "secrets/c/tls.key"],
    ["k8s", "kubectl create namespace a", "Secret root"],
    ["helm", "kubectl create namespace a", "Secret root"],
    ["operator", "kubectl create namespace a", "Secret root"],
  ])("for %s ends with four lines", async (target, first, second) => {
    const { errors } = await milvusc(["build", "--target", target], { files });
    const lines = errors.slice(errors.indexOf("Access: ")).trimEnd().split("\n");
    expect(lines).toEqual(
      ["with authentication", first, second, "--out"].map((part) => expect.stringContaining(part)),
    );
  });

  test("may be saved for two targets before a folder is built", async () => {
    const saved = { ...files };
    for (const target of ["compose", "k8s"])
      saved[`${target}.yaml`] = (await milvusc(["build", "--target", target], { files })).output;
    const { exit, errors } = await milvusc(["build", "--target", "k8s", "--out", "k8s"], {
      files: saved,
    });
    expect(exit).toBe(0);
    expect(errors).not.toMatch(/at risk|no Milvus/);
  });
});
