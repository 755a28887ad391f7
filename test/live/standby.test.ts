/** Two standalones on Compose, paired, switched and failed over by the emitted standby.py. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { firstWithStandby } from "../../src/compiler/catalog/milvus/replication.ts";
import { isAtLeast } from "../../src/compiler/catalog/version.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, python, withClusters } from "./smoke.ts";

const ports = { east: 29530, west: 29531 };
const options = { timeout: 1_200_000 };
const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const network = "standby-sites";

/** Runs a statement with a client. Rows are counted by statistics, which a flush of the primary updates on both. */
const client = `
import sys, time
from pymilvus import MilvusClient, DataType
c = MilvusClient(sys.argv[1], token=sys.argv[2])
def create(name):
    schema = c.create_schema(auto_id=True).add_field("id", DataType.INT64, is_primary=True)
    c.create_collection(name, schema=schema.add_field("v", DataType.FLOAT_VECTOR, dim=2))
def insert():
    c.insert("rows", [{"v": [n, 1]} for n in range(100)], timeout=20)
    c.flush("rows", timeout=120)
def count(wanted):
    for _ in range(90):
        found = c.has_collection("rows") and c.get_collection_stats("rows")["row_count"]
        if found == wanted: break
        time.sleep(1)
    print(found)
exec(sys.argv[3])`;

await withClusters(() => {
  describe.skipIf(!isAtLeast(milvusVersion, firstWithStandby))("a pair", () => {
    const folder = new Cluster("cluster standby-east");
    let host = "";
    const compose = (site, words) => folder.shell(`cd ${site} && docker compose ${words}`);
    const tryOn = (site, statement) =>
      folder.tryShell(
        `${python} -W ignore - http://${host}:${ports[site]} root:secret-${site} '${statement}' <<'END'${client}\nEND`,
      );
    const on = async (site, statement) => {
      const ended = await tryOn(site, statement);
      expect(ended.isGood, ended.errors).toBe(true);
      return ended.output.trim();
    };
    const script = async (words, answer = "") => {
      const { isGood, output, errors } = await folder.tryShell(
        `export EAST_TOKEN=root:secret-east WEST_TOKEN=root:secret-west
        echo ${answer} | ${python} -W ignore west/standby.py ${words}`,
      );
      return { isGood, text: output + errors };
    };
    const good = (text) => ({ isGood: true, text: expect.stringMatching(text) });
    const refused = (text) => ({ isGood: false, text: expect.stringMatching(text) });

    afterAll(async () => {
      for (const site of Object.keys(ports)) await compose(site, "down -v --timeout 1");
      await folder.shell(`docker network rm ${network}`);
    }, options.timeout);

    beforeAll(async () => {
      // The gateway of an empty network is an address of this machine that both projects reach.
      const gateway = await folder.shell(`docker network create ${network} >/dev/null
        docker network inspect -f '{{(index .IPAM.Config 0).Gateway}}' ${network}`);
      host = gateway.trim();
      const site = (name, more = "") => `cluster ${name} standalone extends base <
        expose client ${host}:${ports[name]}; target compose { project standby-${name} }; ${more} >`;
      folder.write(`cluster base < milvus ${milvusVersion}; host "${host}"
        authorization on { root secret "root" }; config { rootCoord.dmlChannelNum 4 } >
        ${site("east")}\n${site("west", "standby-of east")}`);
      await folder.shell(`set -e; milvusc build cluster.mvs --target compose --out .
        for site in east west; do echo ROOT_PASSWORD=secret-$site >$site/.env; ${prepare} $site/compose.yaml; done`);
      await Promise.all(Object.keys(ports).map((one) => compose(one, "up -d --wait")));
    }, options.timeout);

    test("pair refuses a primary with data", options, async () => {
      await on("east", 'create("old")');
      expect(await script("pair")).toEqual(refused(/does not copy existing data.*default\.old/));
      await on("east", 'c.drop_collection("old")');
    });

    test("after pair, rows arrive, and the standby refuses writes", options, async () => {
      expect(await script("pair")).toEqual(good(/east -> west: 4 of 4 channels connected, lag/));
      await on("east", 'create("rows"); insert()');
      expect(await on("west", "count(100)")).toBe("100");
      expect((await tryOn("west", "insert()")).errors).toMatch(/secondary|not primary/i);
    });

    test("without cdc, status and switchover fail, and writes go on", options, async () => {
      await compose("east", "stop --timeout 5 cdc");
      expect(await script("status")).toEqual(refused(/cdc of east does not answer/));
      expect(await script("switchover")).toEqual(refused(/Nothing was changed/));
      await on("east", "insert()");
      await compose("east", "up -d --wait");
      expect(await on("west", "count(200)")).toBe("200");
    });

    test("after switchover, rows go the other way", options, async () => {
      expect(await script("switchover")).toEqual(good(/west -> east: 4 of 4/));
      await on("west", "insert()");
      expect(await on("east", "count(300)")).toBe("300");
      expect((await tryOn("east", "insert()")).isGood).toBe(false);
      expect(await script("failover", "east")).toEqual(refused(/west still takes writes/));
    });

    test("the doctor finds no fault", options, async () => {
      const { output, errors } = await folder.tryShell("cd west && milvusc doctor");
      expect(output + errors).not.toMatch(/^error/m);
    });

    test("after failover, the standby takes writes", options, async () => {
      await compose("west", "kill standalone cdc");
      expect(await script("failover", "no")).toEqual(refused(/are lost.*Nothing was changed/s));
      expect(await script("failover", "east")).toEqual(good(/docker compose -p standby-west down/));
      await on("east", "insert()");
      expect(await on("east", "count(400)")).toBe("400");
    });

    test("the data check only ever passed, also at the next start", options, async () => {
      await compose("east", "restart --timeout 10 standalone cdc");
      await compose("east", "up -d --wait");
      for (const site of Object.keys(ports)) {
        const lines = await compose(site, "logs standalone cdc | grep -a '| data check: '");
        expect(lines).toMatch(/^cdc.*only compares the record/m);
        expect(
          lines
            .trim()
            .split("\n")
            .filter((one) => !/: passed: /.test(one)),
        ).toEqual([]);
      }
    });
  });
});
