/** Each way to write a secret is hidden by each command, in each format. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { program, targets, World } from "../../operate/apply/world.ts";
import { docker, inspected, observeWith } from "../../operate/doctor/support.ts";
import { milvusc } from "../../support/command-line.ts";

const marker = "Canary7Q";
const names =
  `MILVUS_AUTH MINIO_SK MINIO_ROOT_PASSWORD_OLD DB_PASSWORD_PROD PGPASSWORD REDIS_PW SALT SENTRY_DSN
  OTEL_EXPORTER_OTLP_HEADERS PULSAR_AUTHPARAMS KAFKA_SASL_JAAS_CONFIG AZURE_STORAGE_CONNECTION_STRING MODEL_KEY
  MINIO_GCPCREDENTIALJSON licenseKey encryptionKey keyJson clientPasswords pass`.split(/\s+/);
const texts = [
  `token:${marker}`,
  `https://me:${marker}@host`,
  `https://host/a?key=${marker}`,
  `curl -H 'Authorization: Bearer ${marker}' host`,
  `etcdctl --user root:${marker} endpoint health`,
  `AccountName=a;AccountKey=${marker}`,
];
const secrets = [...names.map((name) => [name, marker]), ...texts.map((text) => ["OPTIONS", text])];

const compose = (line) => `name: work
services:
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    volumes: [./user.yaml:/milvus/configs/user.yaml]
    environment:
      ETCD_ENDPOINTS: etcd.test:2379
      MINIO_ADDRESS: minio.test:9000
      MINIO_BUCKETNAM: a
      ${line}
`;

function filesWith(name, value) {
  const line = `${name}: ${JSON.stringify(value)}`;
  const values = `cluster: { enabled: false }\npulsarv3: { enabled: false }\n`;
  return {
    "old/compose.yaml": compose(""),
    "old/user.yaml": "log: { level: warn }\n",
    "new/compose.yaml": compose(line),
    "new/user.yaml": `pulsar:\n  ${line}\n`,
    "values.yaml": `${values}own: { ${line} }\nextraEnv: [{ name: ${name}, value: ${JSON.stringify(value)} }]\n`,
  };
}

const commands = [
  ...["pretty", "json", "sarif", "github"].flatMap((format) => [
    ["check", "new/compose.yaml", "--format", format],
    ["check", "values.yaml", "--format", format],
  ]),
  ...["pretty", "json", "markdown"].map((format) => ["diff", "old", "new", "--format", format]),
  ["import", "new/compose.yaml"],
  ["import", "values.yaml", "--release", "a", "--namespace", "b", "--chart", "5.0.19"],
];

test.each(secrets)("%s: %s is in no output", async (name, value) => {
  const files = filesWith(name, value);
  for (const words of commands) {
    const { exit, output, errors } = await milvusc(words, { files });
    expect(exit, errors).toBeLessThan(2);
    expect(output + errors, words.join(" ")).not.toContain(marker);
  }
});

test.each(secrets)("%s: %s is not in what the doctor saves", async (name, value) => {
  const { "new/compose.yaml": main, "new/user.yaml": settings } = filesWith(name, value);
  const container = inspected("standalone", "milvusdb/milvus:v2.6.27", {
    command: ["milvus", "run", "standalone"],
    env: [`${name}=${value}`],
  });
  container.Config.Healthcheck = { Test: ["CMD", "etcdctl", "--user", `root:${marker}2`] };
  const log = [`[ERROR] cannot log in with ${marker}`];

  const { seen } = await observeWith(docker([container], { standalone: log }), ["compose.yaml"], {
    files: { "compose.yaml": main, "user.yaml": settings },
  });

  expect(JSON.stringify(seen)).toContain("cannot log in with HIDDEN_");
  expect(JSON.stringify(seen)).not.toContain(marker);
  // The files are still valid YAML, and agree with the container.
  const { diagnostics } = await analyse(seen);
  expect(diagnostics.map(({ code }) => code)).not.toContain("invalid-yaml");
  expect(diagnostics.flatMap(({ seen = [] }) => seen).join()).not.toContain(name);
});

test.each(targets)(
  "apply shows none of them on %s, neither the new nor the installed",
  async (target) => {
    const textWith = (suffix) => {
      const variables = secrets
        .filter(([name]) => /^[A-Z_]+$/.test(name))
        .map(
          ([name, value], index) =>
            `${name === "OPTIONS" ? name + index : name} "${value.replace(marker, marker + index + suffix)}"`,
        );
      const allows = ["secret-in-variable", "unknown-variable"].map(
        (code) => `allow ${code} "test"`,
      );
      return program(
        target,
        `standalone { variables { ${variables.join("; ")} } }; ${allows.join("; ")}`,
      );
    };
    const world = new World(textWith("old"));
    const runs = [await world.apply()];

    for (const text of [textWith("new"), program(target)]) {
      world.pass(3600);
      world.clone(text);
      runs.push(await world.apply(["--dry-run"]), await world.apply());
    }

    expect(
      runs.map(({ exit }) => exit),
      runs[0].said,
    ).toEqual([0, 0, 0, 0, 0]);
    expect(runs[1].said).toContain("MILVUS_AUTH: (not shown)");
    expect(runs.map(({ said }) => said).join("")).not.toContain(marker);
  },
);

test("apply hides a key that only its section shows to be secret", async () => {
  const world = new World(program("helm"));
  await world.apply();
  world.helm.hotfix({ proxy: { tls: { key: marker } } });

  const { said } = await world.apply(["--dry-run"]);
  expect(said).toContain("proxy.tls.key: (not shown)");
  expect(said).not.toContain(marker);
});
