/** `check --against`, and the commands of .pre-commit-hooks.yaml with the files that pre-commit would name. */
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { sampleOf } from "../../generator/runs.ts";
import { createRepository } from "../../support/repository.ts";
import { compose } from "../../view/support.ts";
import { lastLineOf } from "../lines.ts";
import { application, release, resource } from "./support.ts";

const root = join(import.meta.dirname, "../../..");
const hooks = parse(readFileSync(join(root, ".pre-commit-hooks.yaml"), "utf8"));

const open = compose.replace("127.0.0.1:19530:19530", "9091:9091");
const broken = compose.replace("ENDPOINTS=meta", "ENDPOINTS=localhost");
const program = "cluster dev standalone <\n  milvus 2.6.27\n  expose etcd 2379\n>\n";

let repository: ReturnType<typeof createRepository>;
beforeEach(() => {
  repository = createRepository();
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(repository.top, { recursive: true });
});

function commit(files: Record<string, string>): void {
  stage(files);
  repository.commit();
}

function stage(files: Record<string, string> = {}): void {
  for (const [name, text] of Object.entries(files)) repository.write(name, text);
  repository.git("add", "--all");
}

const namesFrom = (...words: string[]) =>
  String(repository.git(...words, "-z"))
    .split("\0")
    .slice(0, -1);

function runHook(id: string, ...ownArguments: string[]): Promise<string> {
  const hook = hooks.find((candidate) => candidate.id === `milvusc-${id}`);
  const staged =
    hook.pass_filenames === false
      ? []
      : namesFrom("diff", "--cached", "--name-only", "--diff-filter=d");
  const words = ownArguments.length > 0 ? ownArguments : (hook.args ?? []);
  vi.stubEnv("PRE_COMMIT", "1");
  return repository.milvusc(...hook.entry.split(" ").slice(1), ...words, ...staged);
}

const codesIn = (report: string) => report.match(/(?<=(?:error|warning)\[)[\w-]+/g) ?? [];
const findingsIn = (report: string) =>
  JSON.parse(report.slice(2, report.lastIndexOf("\n}") + 2)).diagnostics.map(
    ({ severity, code, message }) => `${severity} ${code} ${message}`,
  );

describe.each([
  ["check-yaml", "my stack/db.yml", open, "exposed-metrics"],
  ["check", "cluster.mvs", program, "exposed-store"],
])("the hook %s", (id, name, text, code) => {
  test("shows everything before the first commit", async () => {
    stage({ [name]: text });
    expect(codesIn(await runHook(id))).toContain(code);
  });

  test("counts old warnings after lines move, and its command shows them", async () => {
    commit({ [name]: text });
    stage({ [name]: `\n\n${text}` });

    const report = await runHook(id);
    expect(report).toMatch(/^0 checked .*\n.* HEAD: \d warning.*`\n$/);
    const words = /`milvusc (.*)`/.exec(report)[1].match(/'.*?'|\S+/g);
    const full = await repository.milvusc(...words.map((word) => word.replaceAll("'", "")));
    expect(codesIn(full)).toContain(code);
  });

  test("passes an old warning with --strict", async () => {
    commit({ [name]: text });
    stage({ [name]: `\n${text}` });
    expect(await runHook(id, "--strict", name)).toMatch(/^0 checked /);
  });

  test("fails for an old warning if there is no commit to judge, as with --all-files", async () => {
    commit({ [name]: text });
    const report = await runHook(id, "--strict", name);
    expect([report[0], codesIn(report).includes(code)]).toEqual(["1", true]);
  });

  test("follows a renamed file", async () => {
    commit({ [name]: text });
    repository.move(name, `moved/${name}`);
    stage();
    expect(await runHook(id)).toMatch(/^0 checked /);
    expect(await repository.milvusc("check", "--against", "HEAD", `moved/${name}`)).toMatch(
      /^0 checked /,
    );
  });

  test("passes beside broken files that are not tracked", async () => {
    stage({ "notes.yaml": "a: b\n" });
    repository.write("scratch.mvs", "cluster <");
    repository.write("compose.yaml", broken);
    expect(await runHook(id)).toBe("0 ");
  });
});

test("an import is satisfied only by a tracked file", async () => {
  stage({ "cluster.mvs": `import "base.mvs"\n${program}` });
  repository.write("base.mvs", "cluster base < milvus 2.6.27 >\n");
  const refusal = await runHook("check");
  expect(refusal).toMatch(/^1 /);
  expect(refusal.split("\n")[0]).toMatchSnapshot();

  stage();
  expect(await runHook("check")).toMatch(/^0 /);
});

test("an untracked override hides no error", async () => {
  stage({ "compose.yaml": broken });
  repository.write(
    "compose.override.yaml",
    "services: { milvus: { environment: [ETCD_ENDPOINTS=meta:2379] } }\n",
  );
  expect(await repository.milvusc("check", ".")).toMatch(/^0 /);
  expect(await runHook("check-yaml")).toMatch(/^1 /);
});

test("an old error stops no commit, and is only counted in those that touch its deployment", async () => {
  commit({ "a/compose.yaml": broken, "b/compose.yaml": compose });
  stage({ "a/main.py": "print(1)\n", "a/rules.yaml": "a: [\n" });
  expect(await runHook("check-yaml")).toBe("0 ");

  stage({ "b/compose.yaml": `\n${compose}` });
  expect(await runHook("check-yaml")).toMatch(/^0 /);

  stage({ "a/.env": "A=b\n" });
  expect(await runHook("check-yaml")).toMatch(/^0 checked .*\n.* HEAD: 1 error/);

  stage({ "b/compose.yaml": broken });
  expect(await runHook("check-yaml")).toMatch(/^1 error\[loopback-external\].*\n.*b\/compose/);
});

test.each([
  ["a note", "README.md", "Milvus 1.4\n"],
  ["another application", "web/deployment.yaml", application],
  ["a tool's settings", "package.json", '{ "version": "1.4" }'],
])(
  "a commit of %s passes all hooks in silence, whatever is wrong elsewhere",
  async (_, name, text) => {
    commit({ "db/compose.yaml": broken, "search/milvus.yaml": resource, [name]: text });
    stage({ [name]: text.replace("1.4", "1.5") });

    expect(await runHook("check-yaml", "--strict")).toBe("0 ");
    expect(await runHook("check", "--strict", ".")).toBe("0 ");
    expect(await runHook("diff")).toBe("0 ");
  },
);

test("the diff hook says that it hasn't followed an edit beside a release in the same file", async () => {
  commit({ "search/milvus.yaml": `${release()}---\n${application}` });
  stage({ "search/milvus.yaml": `${release()}---\n${application.replace("1.4", "1.5")}` });
  expect(await runHook("diff")).toBe("0 1 file not followed\n");
});

test("a commit that only gets a new message passes", async () => {
  commit({ "compose.yaml": broken });
  vi.stubEnv("GIT_INDEX_FILE", ".git/index");
  expect(await runHook("check")).toBe("0 ");
});

test("the old versions of several files are told apart, also after one that isn't UTF-8", async () => {
  const names = ["a", "b", "c"].map((folder) => `${folder}/compose.yaml`);
  writeFileSync(join(repository.top, "b.yaml"), Buffer.from("a: \xe9\n", "latin1"));
  commit({ [names[0]]: `\ufeff# 向量\n${broken}`, [names[1]]: compose, [names[2]]: broken });
  stage({ "b.yaml": "a: b\n", ...Object.fromEntries(names.map((name) => [name, `\n${broken}`])) });

  expect(await runHook("check-yaml")).toMatch(/^1 .*\n.*b\/compose.*HEAD: 2 errors/s);
});

test("a warning is new in a copy, and in another deployment", async () => {
  commit({ "a/compose.yaml": open, "b/compose.yaml": compose });
  stage({ "c/compose.yaml": open });
  expect(codesIn(await runHook("check"))).toEqual(["exposed-metrics"]);

  repository.remove("c");
  stage({ "a/compose.yaml": compose, "b/compose.yaml": open });
  expect(codesIn(await runHook("check-yaml"))).toEqual(["exposed-metrics"]);
});

test("an edit of the project file checks what it applies to", async () => {
  commit({
    "a/compose.yaml": open,
    ".milvusc.yaml": "allow: [{ code: exposed-metrics, reason: lab }]\n",
  });
  repository.remove(".milvusc.yaml");
  stage();
  expect(codesIn(await runHook("check-yaml"))).toEqual(["exposed-metrics"]);
});

test("own values are checked through their program", async () => {
  commit({
    "cluster.mvs": 'cluster dev standalone < milvus 2.6.27; target helm { values "own.yaml" } >\n',
    "own.yaml": "log: { level: warn }\n",
  });
  stage({ "own.yaml": "log: [\n" });
  const said = await runHook("check-yaml");
  expect(said).toMatch(/^1 /);
  expect(lastLineOf(said)).toMatchSnapshot();
});

test("--merge leaves out the other files of the commit", async () => {
  stage({ "compose.yaml": open, "main.py": "print(1)\n", "rules.yaml": "a: b\n" });
  expect(codesIn(await runHook("check-yaml", "--merge"))).toEqual(["exposed-metrics"]);
});

test("a branch counts from where the checkout left it, and an unknown one is an error", async () => {
  commit({ "compose.yaml": open });
  repository.git("branch", "work");
  commit({ "compose.yaml": compose });
  repository.git("switch", "--quiet", "work");

  expect(await repository.milvusc("check", "--against", "main")).toMatch(/^0 checked /);
  expect(await repository.milvusc("check", "--against", "mian")).toMatch(/^1 milvusc: .*"mian"/);
});

test("the hook diff stops a renamed data folder", async () => {
  stage({ "compose.yaml": compose });
  expect(await runHook("diff")).toMatchSnapshot();

  repository.commit();
  repository.write("scratch.mvs", "cluster <");
  repository.write("compose.override.yaml", "services: { meta: { volumes: [./other:/etcd] } }\n");
  expect(await runHook("diff")).toMatch(/^0 /);

  repository.git("clean", "--force");
  stage({ "compose.yaml": compose.replace("volumes/etcd", "volumes/meta") });
  expect(await runHook("diff")).toMatch(/^1 .*data at risk\n[^\n]*"\S*volumes\/etcd"/s);
});

describe("a commit that the hook diff stops", () => {
  const cluster = (name: string, bucket = name) =>
    `cluster ${name} distributed < milvus 2.6.27; target k8s { namespace ${name} }\n` +
    `external s3 "s3.example.com:443" { bucket ${bucket}; credentials secret s3 } >\n`;
  const names = ["one", "two", "three", "four", "five"];

  test.each([
    ["another bucket", cluster("shop"), cluster("shop", "other")],
    ["another name", "cluster shop standalone < >", "cluster store standalone < >"],
    [
      "other stores",
      "cluster a distributed < >",
      "cluster a distributed < storage etcd(3), minio(4), kafka >",
    ],
    ["a deleted program", cluster("shop"), undefined],
    [
      "many clusters",
      names.map((name) => cluster(name)).join(""),
      names.map((name) => cluster(name, `${name}2`)).join(""),
    ],
  ])("gets a short refusal for %s, whose command prints the rest", async (_, old, now) => {
    commit({ "cluster.mvs": old, "notes.md": "notes\n" });
    if (now === undefined) repository.git("rm", "--quiet", "cluster.mvs");
    else stage({ "cluster.mvs": now });

    const refusal = await runHook("diff");
    expect(refusal).toMatch(/^1 Cluster .*data at risk\n {2}\S.*\n {4}\S/);
    expect(refusal).toContain("data-left-behind");
    expect(refusal).not.toMatch(/kubectl|docker |steps below|stop-timeout/);
    expect(refusal.trimEnd().split("\n").length, refusal).toBeLessThanOrEqual(11);

    vi.unstubAllEnvs();
    const command = /run `milvusc (.*)`\.$/m.exec(refusal)?.[1] ?? "";
    const whole = await repository.milvusc(...command.split(" "));
    expect(whole).toContain(refusal.split("\n")[1]);
    expect(whole.length).toBeGreaterThan(refusal.length);
  });
});

/** Removes one finding for each of `others`. */
function without(findings: string[], others: string[]): string[] {
  return others.reduce(
    (rest, other) => rest.filter((_, index) => index !== rest.indexOf(other)),
    findings,
  );
}

const faults: Record<string, (text: string) => string | undefined> = {
  deleted: () => undefined,
  "no YAML": (text) => `${text}\n]: [\n`,
  "other names and ports": (text) => text.replace(/\b(?:etcd|minio|2379|9000)\b/g, "$&1"),
};
const fixtures = [
  ...["k8s", "charts/search"].map((name) => `repository/${name}`),
  ...["compose", "flux", "kustomize-manifests", "own-chart", "parent-chart"].map(
    (name) => `inputs/${name}`,
  ),
];

test.each(fixtures)(
  "in %s, the YAML hook shows what a fault in any file adds to `check .`",
  async (fixture) => {
    cpSync(join(root, "fixtures", fixture), repository.top, { recursive: true });
    repository.commit();
    const checkAll = async () =>
      findingsIn(await repository.milvusc("check", "--tracked", "--format", "json"));
    const before = await checkAll();

    for (const name of await sampleOf(namesFrom("ls-files"), 3)) {
      const original = repository.read(name);
      for (const [fault, inject] of Object.entries(faults)) {
        const text = inject(original);
        if (text === original) continue;
        if (text === undefined) repository.remove(name);
        else repository.write(name, text);
        repository.git("add", "--force", name);

        const isCompared = (finding: string) => !finding.startsWith("note");
        const added = without(await checkAll(), before).filter(isCompared);
        const ofHook = findingsIn(await runHook("check-yaml", "--format", "json"));
        const shown = ofHook.filter(isCompared);
        expect.soft(shown.sort(), `${name}: ${fault}`).toEqual(added.sort());
      }
      repository.git("reset", "--quiet", "--hard");
    }
  },
);

test("with `pass_filenames: false`, the YAML hook checks all deployments", async () => {
  stage({ "db.yml": open });
  const { entry } = hooks.find(({ id }) => id === "milvusc-check-yaml");
  vi.stubEnv("PRE_COMMIT", "1");
  expect(codesIn(await repository.milvusc(...entry.split(" ").slice(1)))).toContain(
    "exposed-metrics",
  );
});

test("the hook names a program's open client port without any other finding", async () => {
  stage({
    "cluster.mvs": "cluster a standalone < milvus 2.6.27; authorization off; expose client 19530 >",
  });
  expect(await runHook("check")).toMatchSnapshot();
});

describe("a file that Git ignores", () => {
  test("is read as an `env_file`", async () => {
    const text = compose.replace('ports: ["127.0.0.1:', 'env_file: [.env]\n    ports: ["');
    commit({ ".gitignore": ".env\n", ".env": "TZ=UTC\n", "compose.yaml": text });
    stage({ "compose.yaml": text.replace("=meta:2379", "=meta:2378") });

    const report = await runHook("check-yaml");
    expect(report).toMatch(/^1 error\[wrong-port\]/);
    expect(codesIn(report)).toEqual(["wrong-port"]);
    expect(report).toMatch(/HEAD: \d warning/);
  });

  test.each(["user.yaml", "local/user.yaml"])("is read if mounted from %s", async (name) => {
    stage({
      ".gitignore": "/user.yaml\nlocal/\n",
      [name]: "log: { level: warn }\n",
      "compose.yaml": compose.replace("lib/milvus", `$&, ./${name}:/milvus/configs/user.yaml`),
    });
    expect(findingsIn(await runHook("check-yaml", "--format", "json"))).toEqual(
      findingsIn(await repository.milvusc("check", "--format", "json")),
    );
  });

  test("is no deployment, no override and no import", async () => {
    stage({
      ".gitignore": "db.yaml\n*.override.yaml\nbase.mvs\n",
      "compose.yaml": compose,
      "db.yaml": broken,
      "compose.override.yaml": broken,
      "base.mvs": "cluster base < milvus 2.6.27 >\n",
    });
    expect(await runHook("check")).toMatch(/^0 /);

    stage({ "cluster.mvs": `import "base.mvs"\n${program}` });
    const refusal = await runHook("check");
    expect(refusal).toMatch(/^1 /);
    expect(refusal.split("\n")[0]).toMatchSnapshot();
  });
});

test.each([
  ["10.0.0.5:19530:19530", "19530:19530", ["missing-authorization"]],
  ["10.0.0.5:19530:19530", "10.0.0.5:19530:19530, 19531:19530", ["missing-authorization"]],
  ["10.0.0.5:9091:9091", "9091:9091", ["exposed-metrics"]],
  ["19530:19530", "10.0.0.5:19530:19530", []],
  ["19530:19530, 19531:19530", "'0.0.0.0:19531:19530'", []],
])("from the ports [%s] to [%s], %j is new", async (before, after, codes) => {
  const withPorts = (ports: string) => compose.replace('"127.0.0.1:19530:19530"', ports);
  commit({ "compose.yaml": withPorts(before) });
  stage({ "compose.yaml": withPorts(after) });

  expect(codesIn(await runHook("check-yaml"))).toEqual(codes);
  const inProduction = await runHook("check-yaml", "--as", "production");
  expect(codesIn(inProduction)).toEqual(codes);
});

test.each(["check", "check-yaml"])(
  "the hook %s says once that a deployment is gone",
  async (id) => {
    commit({ "compose.yaml": compose });
    stage({ "compose.yaml": compose.replace("services:", "x-disabled:") });
    expect(await runHook(id)).toMatch(/^0 note\[partly-checked\].* in HEAD/);

    stage({ "compose.yaml": "services: { web: { image: nginx } }\n" });
    expect(await runHook(id, "--strict")).toMatch(/^0 note/);

    repository.commit();
    stage({ "compose.yaml": "services: { web: { image: caddy } }\n" });
    expect(await runHook(id)).toBe("0 ");
  },
);

test("a changed file whose name starts with a dash is no option", async () => {
  commit({ "-db.yaml": compose });
  stage({ "-db.yaml": broken, "--notes.txt": "a\n", "-h": "a\n" });
  expect(await runHook("check-yaml", "--fail-on", "data")).toMatch(/^1 error\[loopback-external\]/);
  expect(await runHook("check-yaml", "--strct")).toMatch(/^2 .*--strct/);
});

describe("a warning with the same message", () => {
  const balancer = "type: LoadBalancer, annotations: { scheme: internal }";
  const values = `image: { all: { tag: v2.6.27 } }\nlog: { level: info }\nservice: { ${balancer} }\n`;
  const resource = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop }
spec:
  config: { log: { level: info } }
  components:
    image: milvusdb/milvus:v2.6.27
    standalone: { serviceType: LoadBalancer, serviceAnnotations: { scheme: internal } }
`;
  const manifests = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec:
  selector: { matchLabels: { app: milvus } }
  template:
    metadata: { labels: { app: milvus } }
    spec:
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.27
          args: [milvus, run, standalone]
          env:
            - { name: ETCD_ENDPOINTS, value: "etcd.example.com:2379" }
            - { name: MINIO_ADDRESS, value: "s3.example.com:9000" }
            - { name: LOG_LEVEL, value: info }
---
apiVersion: v1
kind: Service
metadata: { name: milvus, annotations: { scheme: internal } }
spec: { type: LoadBalancer, selector: { app: milvus }, ports: [{ port: 19530 }] }
`;
  const balanced = `cluster shop standalone <
  milvus 2.6.27
  config { log.level info }
  authorization off
  target k8s { service load-balancer; annotate service standalone "scheme" "internal" }
>
`;

  test.each([
    ["values.yaml", values],
    ["resource.yaml", resource],
    ["manifests.yaml", manifests],
    ["cluster.mvs", balanced],
  ])(
    "in %s is new for another load balancer, and old for another log level",
    async (name, text) => {
      commit({ [name]: text });
      stage({ [name]: text.replace("internal", "internet-facing") });
      expect(codesIn(await runHook("check"))).toContain("missing-authorization");

      stage({ [name]: text.replace("info", "warn") });
      expect(await runHook("check")).toMatch(/^0 checked .*\n.* HEAD: \d warning/);
    },
  );

  test("is new for a second way in", async () => {
    commit({ "values.yaml": values });
    stage({ "values.yaml": `${values}ingress: { enabled: true }\n` });
    expect(codesIn(await runHook("check"))).toContain("missing-authorization");
  });

  test("is new for a wider address in a program", async () => {
    commit({ "cluster.mvs": program.replace("2379", "10.0.0.5:2379") });
    stage({ "cluster.mvs": program });
    expect(codesIn(await runHook("check"))).toEqual(["exposed-store"]);
  });

  test("is new if a password loses its default", async () => {
    const withPassword = (rest) =>
      compose.replace(
        /image: .*minio.*/,
        `$&\n    environment: [MINIO_ROOT_USER=minioadmin, "MINIO_ROOT_PASSWORD=\${PASSWORD${rest}}"]`,
      );
    commit({ "compose.yaml": withPassword(":-minioadmin") });
    stage({ "compose.yaml": withPassword(":?") });
    expect(codesIn(await runHook("check-yaml"))).toEqual(["credential-mismatch"]);
  });

  test("is new in a new file, and in another file than the deleted one", async () => {
    commit({ "a/compose.yaml": open, "b/compose.yaml": compose });
    stage({ "a/compose.yaml": compose, "prod/compose.yaml": open });
    expect(codesIn(await runHook("check-yaml"))).toEqual(["exposed-metrics"]);

    for (const folder of ["a", "prod"]) repository.remove(folder);
    stage({ "b/compose.yaml": open });
    expect(codesIn(await runHook("check-yaml"))).toEqual(["exposed-metrics"]);
  });
});

test.each([
  ["", "a/.env", ["missing-authorization"]],
  ["", "notes.txt", []],
  [", pass_filenames: false", "a/.env", ["missing-authorization"]],
])("with the YAML hook%s, a commit that only deletes %s shows %j", async (more, name, codes) => {
  commit({
    ".pre-commit-config.yaml": `repos: [{ hooks: [{ id: milvusc-check-yaml${more} }] }]\n`,
    "a/compose.yaml": compose.replace("127.0.0.1:19530", `\${ADDRESS:-0.0.0.0}:19530`),
    "a/.env": "ADDRESS=127.0.0.1\n",
    "b/compose.yaml": broken,
    "notes.txt": "a\n",
  });
  repository.remove(name);
  stage();
  expect(codesIn(await runHook("check-yaml"))).toEqual(codes);
});

describe("a commit of notes and source code", () => {
  // A comparison starts with the name or the number of the deployments.
  const shortcut = /^0 nothing changes: /;
  // Only outside of pre-commit does the command tell that it took the shortcut.
  const runDiff = () => {
    vi.stubEnv("PRE_COMMIT", "");
    return repository.milvusc("diff", ".", "--against", "HEAD", "--tracked");
  };
  const withEnvFile = (path) => compose.replace('ports: ["127', `env_file: ["${path}"]\n    $&`);
  const [good, bad] = ["TZ=UTC\n", "ETCD_ROOTPATH=other\nCOMMON_STORAGETYPE=locl\n"];

  test("takes the shortcut beside a broken link, unless it deletes a file", async () => {
    symlinkSync("gone.txt", join(repository.top, "link"));
    commit({ "compose.yaml": compose, "notes.txt": good });
    stage({ "README.md": "# Shop\n" });
    expect(await runDiff()).toMatch(shortcut);

    repository.remove("notes.txt");
    stage();
    expect(await runDiff()).not.toMatch(shortcut);
  });

  test("passes both YAML hooks, although comments, links and tools name its files", async () => {
    commit({
      "compose.yaml": `# See README.md.\nx-help: https://example.com/README.md\n${broken}`,
      "mkdocs.yml": "nav: [README.md]\n",
      Dockerfile: "FROM python\nCOPY README.md package*.json .\n",
      "old.py": "print(1)\n",
    });
    repository.move("old.py", "src/new.py");
    stage({ "README.md": "# Shop\n" });

    expect([await runHook("check-yaml"), await runHook("diff")]).toEqual(["0 ", "0 "]);
    const said = await runDiff();
    expect(said).toMatch(shortcut);
    expect(said).toMatchSnapshot();

    // As with `pre-commit run --all-files`.
    repository.commit();
    expect(await runHook("check-yaml", "compose.yaml")).toMatch(/^1 /);
    expect(await runHook("check")).toMatch(/^1 /);
  });

  test.each([
    ["by its name", "my vars.txt", {}],
    ["with a variable", `my \${STAGE:-vars}.txt`, {}],
    ["through an ignored .env", `\${FILE}`, { ".gitignore": ".env", ".env": "FILE=my vars.txt" }],
    ["through a link", "linked.env", {}],
  ])("is checked if a deployment reads one of them %s", async (_, path, more) => {
    if (path === "linked.env") symlinkSync("my vars.txt", join(repository.top, path));
    commit({ "compose.yaml": withEnvFile(path), "my vars.txt": good, ...more });
    stage({ "my vars.txt": bad });
    expect(await runHook("check-yaml")).toContain("locl");
    expect(await runDiff()).not.toMatch(shortcut);

    repository.move("my vars.txt", "notes.md");
    stage();
    expect(await runDiff()).not.toMatch(shortcut);
  });

  test.each([
    [
      "chart/templates/pod.txt",
      { "chart/Chart.yaml": "name: a\n", "chart/values.yaml": "milvus: {}\n" },
    ],
    ["conf/start.py", { Dockerfile: "FROM milvusdb/milvus\nCOPY \\\n conf/* /\n" }],
    [
      "a.txt",
      {
        "milvus.yaml": "kind: Milvus\n",
        "kustomization.yaml":
          "resources: [milvus.yaml]\nconfigMapGenerator: [{ name: a, envs: [a.txt] }]\n",
      },
    ],
    ["milvus/unknown.kind", {}],
  ])("is compared if it has %s", async (name, files) => {
    commit({ [name]: good, ...files });
    stage({ [name]: bad, "README.md": "# Shop\n" });
    expect(await runDiff()).not.toMatch(shortcut);
  });

  test("is mentioned if a deployment becomes a note", async () => {
    commit({ "compose.yaml": compose });
    repository.move("compose.yaml", "compose.md");
    stage();
    expect(await runHook("diff")).toMatch(/^0 compose.yaml: .*no longer in the files/);
  });
});

describe("the hook build", () => {
  const withOut = 'cluster dev standalone < milvus 2.6.26; target k8s { out "deploy" } >\n';

  test.each(["a/cluster.mvs", "cluster.mvs"])("finds a subfolder beside %s", async (first) => {
    stage({
      [first]: withOut.replace("dev", "first"),
      "b/c/db.mvs": withOut,
      "base.mvs": "cluster base < milvus 2.6.27 >\n",
      "examples/bad.mvs": "cluster <",
      ".milvusc.yaml": "exclude: [examples]\n",
    });
    for (const name of [first, "b/c/db.mvs"]) await repository.milvusc("build", name);
    repository.commit();
    repository.write("a/scratch.mvs", "cluster <");
    expect(await runHook("build")).toMatch(/^0 /);

    repository.edit("b/c/db.mvs", "2.6.26", "2.6.27");
    expect(await runHook("build")).toMatch(/^1 .*`milvusc build b\/c\/db.mvs`/s);
  });

  test("fails for a program that lacks `out`, or its files", async () => {
    stage({ "a/cluster.mvs": program });
    expect(await runHook("build")).toMatch(/^2 .*missing `out`/);

    stage({ "a/cluster.mvs": withOut });
    expect(await runHook("build")).toMatch(/^1 .*`milvusc build a\/cluster.mvs`/s);
  });
});

test("the diff hook mentions wider access, and stops it with --fail-on access", async () => {
  commit({ "compose.yaml": compose });
  stage({ "compose.yaml": compose.replace("127.0.0.1:19530:19530", "19530:19530") });

  expect(await runHook("diff")).toMatch(/^0 .*opens access/);
  expect(await runHook("diff", "--fail-on", "data,access")).toMatch(
    /^1 .*\nresult: [^\n]*opens access/s,
  );
});

test("the diff hook names a change that it couldn't check, and stops it with --fail-on unchecked", async () => {
  commit({ "compose.yaml.j2": compose });
  stage({ "compose.yaml.j2": `name: "{{ project }}"\n${compose}` });
  const line = /not checked: compose.yaml.j2: .*templates\n/;
  expect(await runHook("diff")).toMatch(new RegExp(`^0 ${line.source}$`));
  expect(await runHook("diff", "--fail-on", "unchecked")).toMatch(
    new RegExp(`^1 ${line.source}.*allow unexplained-change`),
  );
});
