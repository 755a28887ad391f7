/** A standalone whose Milvus deletes unknown objects within 30 seconds, and what the tests of the data check ask it. */
import { expect } from "vitest";
import { isAtLeast } from "../../src/compiler/catalog/version.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke } from "./smoke.ts";

export const slow = { timeout: 1_800_000 };
export const down = "docker compose down --timeout 3";
export const up = "docker compose up -d --wait";

/** The data check writes its mark and its record some seconds after the first collection. */
export const awaitRecord =
  "docker compose exec -T standalone timeout 60 sh -c 'until grep -qs _ /data-check/held; do sleep 1; done'";

/** etcd is on one disk, and the other stores are on another. */
export const twoDisks =
  'target compose { data etcd env ETCD_DIR "./ssd/etcd"; data minio "./hdd/minio"; data standalone "./hdd/milvus" }';

/** Newer releases look for unknown objects at a separate interval, in hours. */
const quickScan = isAtLeast(milvusVersion, "2.3.15") ? '; DATACOORD_GC_SCANINTERVAL "0.003"' : "";

const quickVariables = `variables {
  DATACOORD_GC_INTERVAL "10"; DATACOORD_GC_MISSINGTOLERANCE "20"; DATA_CHECK_SECONDS "2"${quickScan}
}`;

export function standalone(name, port, more = twoDisks, queue = "rocksmq") {
  return `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage ${queue}
  standalone { ${quickVariables} }
  expose client 127.0.0.1:${port}
  ${more}
>
`;
}

export const seconds = (count) => new Promise((resolve) => setTimeout(resolve, count * 1000));

export class Checked extends Cluster {
  /** Replaces the collection by a new one, which has new segments. */
  async fill() {
    await this.start();
    await smoke(this.place, "--keep");
  }

  async expectRows() {
    await this.start();
    await smoke(this.place, "--check");
  }

  /** The log of Milvus' container. Sorted by time, because Compose prints its two streams in any order. */
  async log(since = "") {
    const options = `--no-log-prefix --timestamps ${since && `--since ${since}`}`;
    const output = await this.shell(
      `docker compose logs ${options} standalone >out 2>err; cat out err | LC_ALL=C sort -s -k1,1 | cut -d' ' -f2-`,
    );
    return output.split("\n").filter(Boolean);
  }

  /** Runs commands that try to start Milvus. Returns the refusal, after which Milvus has not written a line. */
  async refusalOf(commands) {
    const since = new Date().toISOString();
    await this.tryShell(commands);
    const refusal = async () => {
      const lines = await this.log(since);
      return lines.slice(
        Math.max(
          0,
          lines.findIndex((line) => line.startsWith("data check: Milvus is")),
        ),
      );
    };
    await expect
      .poll(async () => (await refusal()).join(), { timeout: 180_000, interval: 1000 })
      .toContain("data check: Milvus is not started");
    const lines = await refusal();
    expect(lines.filter((line) => !line.startsWith("data check: "))).toEqual([]);
    return lines.join("\n");
  }

  /** The lines of the data check. */
  async said(since = "") {
    return (await this.log(since)).filter((line) => line.startsWith("data check: "));
  }

  /** The segments in the folder of MinIO. */
  async objects(folder = "hdd/minio") {
    await this.asRoot(`find ${folder} -path '*/insert_log/*' -name xl.meta | sort >objects`);
    return (await this.shell("cat objects")).split("\n").filter(Boolean);
  }
}
