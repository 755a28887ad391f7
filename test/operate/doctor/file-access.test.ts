/** A file that Milvus may not read is told from its data folder, and hiding secrets leaves the cause. */
import { expect, test } from "vitest";
import { secretsInValue } from "../../../src/base/diagnostics/secrets/find.ts";
import { milvusc } from "../../support/command-line.ts";
import { examine } from "./cluster.ts";

test.each([
  ["/milvus/tls/tls.key", "/milvus/tls/tls.key"],
  ["/milvus/own/token", "/milvus/own"],
])("Milvus 3.0 may not open %s", async (path, Destination) => {
  const line = `panic: open ${path}: permission denied`;
  const { diagnostics } = await examine({
    log: [line],
    State: { Status: "exited", ExitCode: 134, StartedAt: "2026-03-01T11:59:40Z" },
    change([, , { Config, Mounts }]) {
      Config.Image = "milvusdb/milvus:v3.0.6";
      Mounts.push({ Type: "bind", Source: "/my files", Destination, RW: false });
    },
  });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toMatchObject([
    {
      params: { who: '"standalone"', path },
      seen: expect.arrayContaining([line]),
      commands: [
        "sudo chgrp -RH 999 '/my files' && sudo chmod -R g+rX '/my files'",
        "docker restart work-standalone-1",
      ],
    },
  ]);
});

test("`explain` does not blame the data folder for a key", async () => {
  const { output } = await milvusc(["explain", "open /milvus/tls/tls.key: permission denied"]);
  expect(output).toContain("unreadable-file");
  expect(output).not.toContain("unwritable-folder");
});

test.each([
  ['[error="open /run/secrets/password: no such file or directory"]', []],
  ["/certs/private.key: Permission denied", []],
  ["failed to get token: context deadline exceeded", []],
  ["cannot load credentials: read /etc/tls.key: is a directory", []],
  ["read /run/secrets/password: hunter2", ["hunter2"]],
  ["open tls.key: permission denied, password: hunter2", ["hunter2"]],
  ["password: access denied 42", ["access denied 42"]],
])("the secrets in %s are %j", (line, secrets) => {
  expect(secretsInValue(line).map(({ start, end }) => line.slice(start, end))).toEqual(secrets);
});
