/** Edits that the members of MinIO must share. */
import { expect, test } from "vitest";
import { warningsIn } from "../lines.ts";
import { distributed, edited } from "./support.ts";

const edit = (target, setting, stores = "kafka, minio(4)") =>
  edited(distributed(`storage ${stores}`), distributed(`storage ${stores} { ${setting} }`), target);
const login = 'credentials secret "a-minio"';

test.each([
  ["k8s", "kafka, silo(4)", "silo"],
  ["helm", "kafka, minio(4)", "a-minio"],
  ["operator", "kafka, minio(4)", "a-minio"],
])("new credentials on %s come with a command for all members", async (target, stores, name) => {
  const { errors, changes } = await edit(target, login, stores);
  const command = `kubectl --namespace a delete pod ${name}-0 ${name}-1 ${name}-2 ${name}-3 `;

  expect(errors).toContain(command);
  expect(changes.filter(({ object }) => /(?<!-)(?:minio|silo|storage)/.test(object))).toMatchObject(
    [{ code: "changed-store-login", rank: "outage", help: expect.stringContaining(command) }],
  );
});

test.each([
  ["compose", "kafka, minio(4)", "outage replaced-together"],
  ["k8s", "kafka, minio", "outage replaced-together"],
  ["k8s", "woodpecker, minio { sync on; heal on }, minio(4)", "data unsafe-store-restart"],
])("new credentials on %s with %s delete no pod", async (target, stores, code) => {
  const { errors, codes } = await edit(target, login, stores);
  expect(codes).toContain(code);
  expect(errors).not.toContain("delete pod");
});

test.each([
  ["k8s", "sync off", true],
  ["helm", "sync off", true],
  ["operator", 'image "milvusdb/minio:RELEASE.2025-04-22T22-12-26Z"', true],
  ["k8s", 'image "example.com/minio/minio:RELEASE.2024-12-18T13-15-44Z"', false],
  ["k8s", "heal off; memory 9Gi", false],
])("on %s, %s rolls, and the first members wait: %s", async (target, setting, waits) => {
  const { errors, codes } = await edit(target, setting);
  expect(codes).toContain("restart rolling-restart");
  expect(warningsIn(errors).length > 0, errors).toBe(waits);
  if (waits) expect(warningsIn(errors)).toMatchSnapshot();
});
