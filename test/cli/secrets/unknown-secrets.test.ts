/**
 * A secret under a random name, in each place where a value can come from, appears in no output of any command. Known
 * public values stay readable.
 */

import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { masked } from "../../../src/base/diagnostics/secrets/hide.ts";
import { secretsOf } from "../../../src/base/diagnostics/secrets/known.ts";
import { kindToHide } from "../../../src/base/diagnostics/secrets/names.ts";
import { asProgram } from "../../../src/compiler/syntax/secrets.ts";
import { render } from "../../../src/index.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { asSettings, asYaml } from "../../../src/view/yaml.ts";
import { answer, reject } from "../../operate/apply/refusals/example.ts";
import { program, World } from "../../operate/apply/world.ts";
import { docker, inspected, observeWith } from "../../operate/doctor/support.ts";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import {
  findingFormats,
  inFormats,
  leaksIn,
  leaksOf,
  programCommands,
  reportFormats,
  targets,
  validProgramCommands,
} from "./secret-commands.ts";

/** Words of real names, among them those that make another value look harmless. */
const words = "KEY PAT CREDS PROD COHERE HOOK NAME HOST URL SIZE PORT PATH LEVEL TYPE USER".split(
  " ",
);
const name = fc.oneof(
  fc
    .array(fc.constantFrom(...words), { minLength: 1, maxLength: 2 })
    .map((parts) => parts.join("_")),
  fc.stringMatching(/^[A-Z][A-Za-z\d]{2,12}$/),
);
const form = fc.constantFrom(
  "Canary7Q#",
  "sk-canary-#",
  "canary#Zx/Qr+9w",
  "https://example.com/canary#",
);

/** Gives each place its own name and its own secret, which differs between two versions of the files. */
const plants = fc.array(fc.tuple(name, form), { minLength: 12, maxLength: 12 }).map(
  (pairs) => (version: number) =>
    pairs.map(([ending, text], place) => ({
      name: `X${place}_${ending}`,
      secret: text.replace("#", `${place}v${version}`),
    })),
);

/** One draw shows that a command hides what it should. The last test tries many names, at the function that decides. */
function forRandomNames(check: (plantsOf: (version: number) => Plant[]) => Promise<void>) {
  const numRuns = process.env.EVERY ? 20 : 1;
  return fc.assert(fc.asyncProperty(plants, check), {
    seed: 1,
    numRuns,
    endOnFailure: true,
    includeErrorInReport: true,
  });
}

type Plant = { name: string; secret: string };
const pair = ({ name, secret }: Plant): string => `${name}: "${secret}"`;
const item = ({ name, secret }: Plant): string => `{ name: ${name}, value: "${secret}" }`;

/** All statements are on one line, so a finding about any of them quotes all. */
function clusterFiles(target: string, [a, b, c, d, e, f, g]: Plant[], file = "cluster") {
  const statements = [
    `standalone { variables { ${a.name} "${a.secret}"; GOMEMLIMIT "7654MiB"; APP_DIR "/srv/app"${
      target === "compose" ? `; ${b.name} env V "${b.secret}"` : ""
    } } }`,
    `config { kafka.producer.${c.name} "${c.secret}" }`,
    `config file "${file}.yaml"`,
    'allow even-quorum "it is unused"',
  ];
  const overrides = {
    helm: `set attu.extraEnv "[{ name: ${e.name}, value: '${e.secret}' }]"; values "${file}.values.yaml"`,
    operator: `set spec.config.knowhere.${e.name} "${e.secret}"; values "${file}.values.yaml"`,
  };
  const values = {
    helm: `standalone: { extraEnv: [${item(f)}] }\netcd: { extraEnvVars: [${item(g)}] }\n`,
    operator: `spec: { components: { env: [${item(f)}] } }\n`,
  };
  return {
    [`${file}.mvs`]: program(target, statements.join("; "), {
      version: "2.6.11",
      block: overrides[target] ?? "",
    }),
    [`${file}.yaml`]: `kafka: { consumer: { ${pair(d)} } }\n`,
    [`${file}.values.yaml`]: values[target] ?? "",
  };
}

describe.each(targets)("a cluster file for %s", { timeout: 600_000 }, (target) => {
  test("the offline commands", () =>
    forRandomNames(async (plantsOf) => {
      const current = clusterFiles(target, plantsOf(2), "new");
      const host = createMemoryHost({
        files: {
          ...clusterFiles(target, plantsOf(1), "old"),
          ...current,
          "base.mvs": current["new.mvs"].replace("shop", "base"),
          "child.mvs": 'import "base.mvs"\ncluster shop standalone extends base < >\n',
        },
      });

      const checked = await milvuscOn(host, ["check", "new.mvs"]);
      expect(checked.exit, checked.errors).toBe(0);
      const explained = await milvuscOn(host, ["explain", "new.mvs", "shop.standalone"]);
      for (const text of ["7654MiB", "/srv/app", "19530"]) expect(explained.output).toContain(text);

      expect(await leaksOf(host, [...programCommands, ...validProgramCommands])).toEqual([]);
    }));

  test("the commands for a running cluster", () =>
    forRandomNames(async (plantsOf) => {
      const { "cluster.mvs": text, ...files } = clusterFiles(target, plantsOf(1));
      const world = new World(text, files);
      const runs = [await world.apply()];
      expect(runs[0].exit, runs[0].said).toBe(0);

      // Milvus only gets the secrets that the generated files have.
      const generated = Object.entries(world.host.files()).filter(([path]) =>
        path.startsWith("deploy/"),
      );
      const installed = plantsOf(1)
        .slice(0, 4)
        .filter(({ secret }) => generated.some(([, content]) => content.includes(secret)));
      const line = `dialing etcd:2379 with ${installed.map(({ secret }) => secret).join(" ")}\n`;
      answer(target === "compose" ? world.docker : world.kubernetes, /\blogs\b/, () => line);
      runs.push(await world.logs());
      expect(runs[1].output).toContain("dialing etcd:2379 with HIDDEN HIDDEN");
      expect((await world.logs(["--raw"])).output).toBe(line);

      for (const [path, content] of Object.entries(clusterFiles(target, plantsOf(2))))
        world.host.writeFile(path, content);
      for (const format of reportFormats)
        runs.push(await world.apply(["--dry-run", "--format", format]));
      runs.push(await world.status(), await world.status(["--format", "json"]));
      runs.push(await world.stop(["--dry-run"]), await world.destroy(["--dry-run"]));

      expect(runs.flatMap(({ said }) => leaksIn(said))).toEqual([]);
    }));
});

const etcdCommand =
  "etcd -advertise-client-urls=http://etcd:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /etcd";

function composeFiles([a, b, c, d, e, f, g, h, i]: Plant[]) {
  return {
    "compose.yaml": `name: work
x-shared: &shared { ${pair(a)} }
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: ${etcdCommand}
    environment: ["${b.name}=${b.secret}"]
    volumes: [etcd:/etcd]
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    env_file: milvus.env
    volumes: [./own.yml:/milvus/configs/user.yaml, milvus:/var/lib/milvus]
    environment:
      <<: *shared
      ETCD_ENDPOINTS: etcd:2379
      COMMON_STORAGETYPE: local
      ${pair(c)}
      ${d.name}: \${UNSET:-${d.secret}}
      ${e.name}: \${WHOLE}
      ${f.name}: id-\${PART}
volumes: { etcd: {}, milvus: {} }
`,
    ".env": `WHOLE=${e.secret}\nPART=${f.secret}\n${i.name}=${i.secret}\n`,
    "milvus.env": `${g.name}=${g.secret}\n`,
    "own.yml": `kafka:\n  producer:\n    ${pair(h)}\n`,
  };
}

const place = ["--release", "shop", "--namespace", "shop"];
const yamlFiles = {
  Compose: { main: "compose.yaml", options: ["--verbose"], filesOf: composeFiles },
  "Compose with a syntax error": {
    main: "compose.yaml",
    options: [],
    filesOf: (planted: Plant[]) => ({
      "compose.yaml": composeFiles(planted)["compose.yaml"].replace("STORAGETYPE: local", "$&: x"),
    }),
  },
  manifests: {
    main: "milvus.yaml",
    options: [],
    filesOf: ([a, b, c]: Plant[]) => ({
      "milvus.yaml": `apiVersion: v1
kind: ConfigMap
metadata: { name: shared }
data:
  ${pair(a)}
  user.yaml: |
    plugin: { ${pair(b)} }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec:
  template:
    spec:
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.27
          args: [milvus, run, standalone]
          envFrom: [{ configMapRef: { name: shared } }]
          env: [${item(c)}]
`,
    }),
  },
  "Helm values": {
    main: "values.yaml",
    options: [...place, "--chart", "5.0.19"],
    filesOf: ([a, b, c, d]: Plant[]) => ({
      "values.yaml": `cluster: { enabled: false }
pulsarv3: { enabled: false }
minio: { mode: standalone, environment: { ${pair(a)} } }
etcd: { replicaCount: 1, extraEnvVars: [${item(b)}] }
standalone: { extraEnv: [${item(c)}] }
extraConfigFiles:
  user.yaml: |
    log: { level: warn }
    kafka: { producer: { ${pair(d)} } }
`,
    }),
  },
  "the operator's resource": {
    main: "milvus.yaml",
    options: [],
    filesOf: ([a, b]: Plant[]) => ({
      "milvus.yaml": `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop, namespace: shop }
spec:
  components: { image: "milvusdb/milvus:v2.6.27", env: [${item(a)}] }
  config: { kafka: { producer: { ${pair(b)} } } }
`,
    }),
  },
};

const inFolder = (folder: string, files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

describe.each(Object.entries(yamlFiles))("%s", (title, { main, options, filesOf }) => {
  test("check and diff", () =>
    forRandomNames(async (plantsOf) => {
      const current = filesOf(plantsOf(2));
      const files = { ...inFolder("old", filesOf(plantsOf(1))), ...inFolder("new", current) };
      const leaks = await leaksOf(createMemoryHost({ files }), [
        ...inFormats(findingFormats, "check", `new/${main}`, "--as", "production"),
        ...inFormats(reportFormats, "diff", `old/${main}`, `new/${main}`),
      ]);

      // No rule reports each line today, but one may tomorrow.
      for (const [path, text] of Object.entries(current)) {
        const source = { name: path, text };
        if (path === main) asYaml(source);
        if (path === "own.yml") asSettings(source);
        const findings = [...text.matchAll(/canary/gi)].map(({ index }) => {
          const primary = { source, start: index, end: index + 1 };
          return {
            code: "a",
            severity: "warning",
            message: `${index}`,
            primary,
            labels: [],
            fixes: [],
          };
        });
        for (const format of findingFormats) leaks.push(...leaksIn(await render(findings, format)));
      }
      expect(leaks).toEqual([]);
    }));

  if (/syntax|manifests/.test(title)) return;

  test("import copies an unknown value only if Git has it", () =>
    forRandomNames(async (plantsOf) => {
      const files = filesOf(plantsOf(1));
      const importWith = async (tracked: string) => {
        const host = createMemoryHost({ files });
        host.runGit = (command) =>
          command.includes(`:0:./${main}`) ? { status: 0, output: tracked, errors: "" } : undefined;
        const { exit, output, errors } = await milvuscOn(host, [
          "import",
          main,
          "--out",
          "a.mvs",
          ...options,
        ]);
        expect(exit, errors).toBe(0);
        expect(leaksIn(output + errors)).toEqual([]);
        return Object.entries(host.files())
          .flatMap(([path, text]) => (path in files ? [] : text))
          .join("\n");
      };

      expect(leaksIn(await importWith(""))).toEqual([]);

      const copied = await importWith(files[main]);
      const secrets = plantsOf(1)
        .map(({ secret }) => secret)
        .filter((secret) => copied.includes(secret));
      expect(secrets.filter((secret) => !files[main].includes(secret))).toEqual([]);
      const hasPlainNames = plantsOf(1).every((plant) => kindToHide(plant.name) === undefined);
      if (hasPlainNames) expect(secrets).not.toEqual([]);
    }));
});

test("the doctor saves no secret of the files or the containers, and still sees which one differs", () =>
  forRandomNames(async (plantsOf) => {
    const [a, b, c, d, e, f, g, , , own] = plantsOf(1);
    const examine = async (more: Plant[]) => {
      const env = [a, c, d, e, { ...f, secret: `id-${f.secret}` }, g, ...more].map(
        (plant) => `${plant.name}=${plant.secret}`,
      );
      const milvus = inspected("standalone", "milvusdb/milvus:v2.6.27", {
        command: ["milvus", "run", "standalone"],
        env: [...env, "ETCD_ENDPOINTS=etcd:2379", "COMMON_STORAGETYPE=local"],
        Mounts: [{ Type: "volume", Name: "work_milvus", Destination: "/var/lib/milvus" }],
      });
      const etcd = inspected("etcd", "quay.io/coreos/etcd:v3.5.25", {
        env: [`${b.name}=${b.secret}`],
        command: etcdCommand.split(" "),
        Mounts: [{ Type: "volume", Name: "work_etcd", Destination: "/etcd" }],
      });
      const secrets = [...plantsOf(1).slice(0, 9), ...more].map(({ secret }) => secret);
      const log = [`[ERROR] etcd:2379 rejects ${secrets.join(" ")}`];
      const { seen } = await observeWith(
        docker([milvus, etcd], { standalone: log }),
        ["compose.yaml"],
        {
          files: composeFiles(plantsOf(1)),
        },
      );

      const report = JSON.stringify(
        (await analyse(seen)).diagnostics.map((finding) => finding.seen),
      );
      expect(JSON.stringify(seen)).toContain("etcd:2379 rejects HIDDEN_");
      expect(leaksIn(JSON.stringify(seen) + report)).toEqual([]);
      return plantsOf(1).flatMap((plant) => (report.includes(plant.name) ? plant.name : []));
    };

    expect(await examine([])).toEqual([]);
    expect(await examine([own, { ...e, secret: plantsOf(2)[4].secret }])).toEqual([
      e.name,
      own.name,
    ]);
  }));

describe("logs on Kubernetes", () => {
  async function install() {
    const world = new World(
      program("k8s", 'standalone { variables { LICENSE secret own "text" } }'),
    );
    world.kubernetes.put({
      kind: "Secret",
      metadata: { name: "own" },
      data: { text: btoa("Canary7Q") },
    });
    const { exit, said } = await world.apply();
    expect(exit, said).toBe(0);
    answer(world.kubernetes, /\blogs\b/, () => "license Canary7Q, password=Canary8Z\n");
    return world;
  }

  test("hides the values of the pods' Secrets", async () => {
    const world = await install();
    expect(await world.logs()).toMatchObject({
      exit: 0,
      output: "license HIDDEN, password=HIDDEN\n",
      errors: "",
    });
  });

  test("says so if it may not read them", async () => {
    const world = await install();
    reject(
      world.kubernetes,
      /^get -f -/,
      'Error from server (Forbidden): secrets "own" is forbidden: User "ada" cannot get resource "secrets" in API group "" in the namespace "default"',
    );
    const { exit, output, errors } = await world.logs();
    expect({ exit, output }).toEqual({ exit: 0, output: "license Canary7Q, password=HIDDEN\n" });
    expect(errors).toContain("secrets");
  });
});

test("build --check shows which hidden value differs, even if its length stays", async () => {
  const text = program("compose", 'standalone { variables { LICENSE "Canary7Q" } }');
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": text } });
  const { output } = await milvusc(["build", "--check"], {
    files: { ...files, "cluster.mvs": text.replace("7Q", "8Z") },
  });
  expect(output.match(/^[-+] +LICENSE: \*{8}$/gm)).toHaveLength(2);
});

test("each variable that milvusc generates is known", () => {
  const paths = readdirSync("fixtures/valid", { recursive: true, encoding: "utf8" }).filter(
    (path) => /expected.*\.yaml$/.test(path),
  );

  // A golden has all files of a target, each after a line with its name.
  const sources = paths
    .flatMap((path) => readFileSync(`fixtures/valid/${path}`, "utf8").split(/^(?=--- # )/m))
    .filter((text) => /^--- # .*\.yaml\n/.test(text))
    .map((text) => asYaml({ name: "generated.yaml", text }));
  expect(sources.length).toBeGreaterThan(100);

  const hidden = sources.flatMap((source) => {
    const { ranges } = secretsOf(source);
    const passwords = ranges.filter(({ kind }) => kind !== "unknown");
    return ranges
      .filter((range) => !passwords.some(({ start }) => start === range.start))
      .map(({ start, end }) => source.text.slice(start - 40, end));
  });
  expect(
    hidden.filter((text) => !/(?:checksum\/configuration|milvusc\/config): \S+$/.test(text)),
  ).toEqual([]);
});

test("any name is hidden, in each place of a cluster file and of YAML", async () => {
  const property = fc.property(plants, (plantsOf) => {
    const planted = plantsOf(1);
    const sources = [
      ...targets.map((target) =>
        asProgram({ name: "a.mvs", text: clusterFiles(target, planted)["cluster.mvs"] }),
      ),
      ...Object.values(yamlFiles).map(({ main, filesOf }) =>
        // Only the reader of Compose files knows that this anchor holds variables, so the commands above test it.
        asYaml({ name: main, text: filesOf(planted)[main].replace(/(?<=&shared) .*/, " {}") }),
      ),
    ];
    expect(sources.flatMap((source) => leaksIn(masked(source).text))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});
