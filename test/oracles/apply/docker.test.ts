/** The promise of `apply` on a real Docker engine. The newest and the oldest Compose take turns. */
import "./no-doctor.ts";
import { rmSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { isThere, oracleFolder, withOracle } from "../support.ts";
import { createIdleImage, removeIdleImage, TestProject } from "./project.ts";
import { testPairs } from "./property.ts";

function findEngine() {
  const plugins = [process.env.MILVUSC_COMPOSE, process.env.MILVUSC_COMPOSE_OLDEST];
  if (plugins.includes(undefined))
    return { reason: "set MILVUSC_COMPOSE and MILVUSC_COMPOSE_OLDEST" };
  return isThere("docker", "info") ? { oracle: plugins } : { reason: "no Docker engine runs" };
}

withOracle("apply-docker", findEngine, (plugins) => {
  beforeAll(createIdleImage, 120_000);
  afterAll(removeIdleImage, 120_000);

  testPairs({
    target: "compose",
    // An idle container has no GPU, and cannot finish the job that sets Pulsar up. No server of NFS runs here.
    excluded: /gpu 1|storage pulsar|"nfs"/,
    defaults: { "expose client": "127.0.0.1:29697", healthcheck: "{ interval 3s }" },
    open(name, number) {
      const turn = (number + (number >> 2)) % plugins.length;
      const folder = oracleFolder(`docker-config-${turn}`, "cli-plugins");
      rmSync(join(folder, "docker-compose"), { force: true });
      symlinkSync(plugins[turn], join(folder, "docker-compose"));
      process.env.DOCKER_CONFIG = dirname(folder);
      return new TestProject(name);
    },
  });
});
