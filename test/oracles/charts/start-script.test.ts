/** The data check must find the stores in the configuration that the chart renders, and each role must reach it. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { withOracle } from "../support.ts";
import { findHelms, placeOf, template } from "./render.ts";

const member = (index: number) => `a-etcd-${index}.a-etcd-headless.a.svc.cluster.local:2379`;
const external =
  'storage kafka; external etcd "e1:2379", "e2:2379"; external s3 "s3.test:9443" { bucket box; credentials secret s }';

const cases = [
  ["standalone", "storage rocksmq", [member(0), "a-minio:9000"]],
  ["distributed", "storage pulsar, minio(4), etcd(3)", [...[0, 1, 2].map(member), "a-minio:9000"]],
  ["distributed", external, ["e1:2379", "e2:2379", "s3.test:9443"]],
] as const;

/** Runs the script up to its first request, and returns the addresses that it would ask. */
function readAddresses(script: string, configuration: object, variables: object): string[] {
  const folder = mkdtempSync(join(tmpdir(), "start-script-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(configuration)) writeFileSync(join(folder, name), text);

  const definitions = script.slice(0, script.indexOf("\nis_start=yes"));
  const env = { ...variables, PATH: process.env.PATH, MILVUSCONF: folder };
  const words = ["-c", `${definitions}\necho $endpoints $address`];
  const output = execFileSync("bash", words, { env, encoding: "utf8" });
  return output.trim().replace("https://", "").split(" ");
}

withOracle("helm", findHelms, ([helm]) => {
  test.each(cases)("%s: %s", async (mode, statements, addresses) => {
    const program = `cluster a ${mode} < milvus 2.6.27; ${statements}; target helm { out "." } >`;
    const { files, errors } = await milvusc(["build"], { files: { "cluster.mvs": program } });
    expect(files["values.yaml"], errors).toBeDefined();
    const { release, namespace, chart } = placeOf(files["values.yaml"], helm);
    const { objects } = template(helm, release, namespace, chart, files["values.yaml"]);
    const configMap = parse(files["start-script.yaml"]);

    const named = (kind: string, name: string) =>
      objects.find((object) => object.kind === kind && object.metadata.name === name);
    const collector = mode === "standalone" ? "a-milvus-standalone" : "a-milvus-mixcoord";
    const { containers, volumes } = named("Deployment", collector).spec.template.spec;
    const [{ args, env, volumeMounts }] = containers;
    const variables = Object.fromEntries(env.map(({ name, value = "" }) => [name, value]));
    const mount = volumeMounts.find(({ mountPath }) => variables.PATH.startsWith(`${mountPath}:`));
    const { sources } = volumes.find(({ name }) => name === mount.name).projected;

    expect(args[0]).toBe("milvus");
    expect(sources[0].configMap.name).toBe(configMap.metadata.name);
    expect(
      readAddresses(
        configMap.data["data-check.sh"],
        named("ConfigMap", "a-milvus").data,
        variables,
      ),
    ).toEqual(addresses);
  });
});
