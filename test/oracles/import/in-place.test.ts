/** The oldest and the newest Compose read a project before and after `import --in-place`. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { application, inVolumes, standalone, variable } from "../../review/import/files.ts";
import { milvusc } from "../../support/command-line.ts";
import { findCompose, findOldestCompose } from "../compose-tool.ts";
import { oracleFolder, run, withOracle } from "../support.ts";

const app = { image: "shop:1", depends_on: ["milvus"] };

function onNetwork(key, definition) {
  const member = { networks: [key] };
  const services = {
    etcd: member,
    minio: member,
    milvus: member,
    app: { ...app, networks: [key] },
  };
  return inVolumes(services, { networks: { [key]: definition } });
}

const samples = {
  "own names and a password": application,
  "no application": standalone({}, { version: "3.5", networks: { default: { name: "milvus" } } }),
  "variables in a port and a name": standalone({
    app,
    milvus: {
      ports: [`${variable("PORT:-19531")}:19530`, "9091"],
      container_name: variable("NAME:-db"),
    },
  }),
  "a network without fields": onNetwork("shop", null),
  "an external network": onNetwork("shop", { external: true, name: "web" }),
  "a shared backend": onNetwork("backend", { driver: "bridge" }),
  "a shared frontend": onNetwork("frontend", null),
  "the application's own backend": standalone(
    { app: { ...app, networks: ["default", "backend"] } },
    { networks: { backend: null } },
  ),
};

/** What the owner of a service of Milvus relies on. */
function interfaceOf({ services, volumes, networks }, name) {
  const service = services[name];
  return [
    service.container_name,
    ...(service.ports ?? []).map(({ host_ip, published, target }) => [
      host_ip,
      Number(published ?? 0),
      target,
    ]),
    ...(service.volumes ?? []).map(({ type, source }) =>
      type === "volume" ? volumes[source].name : source,
    ),
    ...Object.keys(service.networks).map((key) => networks[key]),
    ...[service.environment?.MINIO_ROOT_PASSWORD ?? []].flat(),
  ];
}

const tools = { compose: await findCompose(), "compose-oldest": await findOldestCompose() };

for (const [oracle, tool] of Object.entries(tools))
  withOracle(
    oracle,
    () => tool,
    ({ words: [program, ...words] }) => {
      test.each(Object.entries(samples))("names, ports and data stay: %s", async (_, text) => {
        const top = mkdtempSync(join(oracleFolder("import"), "in-place-"));
        onTestFinished(() => rmSync(top, { recursive: true }));
        const cwd = join(top, "work");
        const projectOf = (files) => {
          for (const [name, content] of Object.entries(files)) {
            mkdirSync(dirname(join(cwd, name)), { recursive: true });
            writeFileSync(join(cwd, name), content);
          }
          const { status, stdout, stderr } = run(program, [...words, "config", "--format=json"], {
            cwd,
          });
          expect(status, stderr).toBe(0);
          return JSON.parse(stdout);
        };

        const files = { "compose.yaml": text };
        const ran = await milvusc(["import", "compose.yaml", "--in-place"], { files });
        expect(ran.exit, ran.errors).toBe(0);

        const [before, after] = [files, ran.files].map(projectOf);
        expect([after.name, after.services.app]).toEqual([before.name, before.services.app]);
        for (const name of Object.keys(before.services))
          expect(interfaceOf(after, name), name).toEqual(
            expect.arrayContaining(interfaceOf(before, name)),
          );
      });
    },
  );
