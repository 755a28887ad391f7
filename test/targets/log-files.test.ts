/** `log-files`: each process of Milvus writes into a folder of its own, on a volume that outlasts it. */

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { compose } from "../../targets/compose/target.ts";
import { helm } from "../../targets/helm/target.ts";
import { operator } from "../../targets/operator/target.ts";
import { emitted } from "../generator/compiled.ts";
import { imported, installed } from "../review/import/support.ts";
import { withExtended } from "../support/compose-project.ts";
import { find, manifests, podOf, resolveText } from "./k8s/manifests.ts";

const cluster = (settings: string) =>
  resolveText(`cluster a distributed < milvus 3.0.6; proxy x2; log-files { ${settings} } >`);
const ownFolder = { name: "LOG_FILE_ROOTPATH", value: "/var/log/milvus/$(POD_NAME)" };

test("replicas on Compose add their host name to the folder, which their user owns", () => {
  const files = emitted(cluster("max-size 1500k; keep 3"), compose);
  const { services, volumes } = parse(files[0].text, { merge: true });
  const { command, environment } = withExtended(services, files).proxy;
  const script = command[command.indexOf("log-folder") - 1].replaceAll("$$", "$");
  const env = { ...environment, HOSTNAME: "one", PATH: process.env.PATH };
  const { stdout } = spawnSync("bash", ["-c", script, "-", "printenv", ownFolder.name], { env });
  expect(String(stdout)).toBe("/var/log/milvus/proxy/one\n");
  expect(environment).toMatchObject({ LOG_FILE_MAXSIZE: "2", LOG_FILE_MAXBACKUPS: "3" });
  expect(services["proxy-owner"].volumes).toContain("log-files:/var/log/milvus");
  expect(volumes).toHaveProperty("log-files");
});

test("pods share a claim, in which each has the folder of its name", () => {
  const all = manifests(cluster("storage-class nfs; disk 7Gi"));
  expect(find(all, "PersistentVolumeClaim", "a-logs").spec).toEqual({
    accessModes: ["ReadWriteMany"],
    storageClassName: "nfs",
    resources: { requests: { storage: "7Gi" } },
  });
  const { containers, volumes } = podOf(all, "proxy");
  expect(containers[0].env).toContainEqual(ownFolder);
  expect(volumes).toContainEqual({
    name: "log-files",
    persistentVolumeClaim: { claimName: "a-logs" },
  });
  expect(JSON.stringify(podOf(all, "etcd"))).not.toContain("log-files");
});

test("the operator's pods mount an existing claim, and none is created", () => {
  const [resource, others] = emitted(cluster("claim ours"), operator).map(({ text }) => text);
  const { proxy } = parse(resource).spec.components;
  expect(proxy.env).toContainEqual(ownFolder);
  expect(proxy.volumes).toContainEqual({
    name: "log-files",
    persistentVolumeClaim: { claimName: "ours" },
  });
  expect(others).not.toContain("PersistentVolumeClaim");
});

test("import keeps the chart's claim", async () => {
  const values = "pulsarv3: {enabled: true}\nlog: {persistence: {enabled: true}}";
  const { program } = await imported({ "values.yaml": values }, ...installed("5.0.19"));
  expect(program).toContain('set "log.persistence.enabled" "true"');
});

test("import keeps the folder of a Compose file", async () => {
  const file = `name: shop
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd --data-dir /d --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
    volumes: [./etcd:/d]
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local, LOG_FILE_ROOTPATH: /logs }
    volumes: [./milvus:/var/lib/milvus, ./logs:/logs]`;
  const { program } = await imported({ "compose.yaml": file });
  expect(program).toContain('log-files { folder "./logs" }');
  expect(program).not.toContain("log.file.rootPath");
});

test.each([
  ["fixed", true],
  ["assigned", false],
])("with `user-ids %s`, the installers give the claim to the image's user: %s", (ids, isGiven) => {
  const resolved = resolveText(
    `cluster a standalone < milvus 3.0.6; log-files; target k8s { user-ids ${ids} } >`,
  );
  const [values, resource] = [helm, operator].map((target) => emitted(resolved, target)[0].text);
  expect(parse(values).securityContext?.fsGroup !== undefined).toBe(isGiven);
  expect(resource.includes("name: own-log-files")).toBe(isGiven);
});
