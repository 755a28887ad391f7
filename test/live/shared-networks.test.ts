/** Milvus on a network that it shares with an application's MinIO and etcd, or with another Milvus. */
import { afterEach, expect, test } from "vitest";
import { imageOf } from "../../src/compiler/catalog/images.ts";
import { lineName } from "../../src/compiler/catalog/version.ts";
import { awaitRecord } from "./checked.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const patience = 1_800_000;
const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const [application, first, second] = ["names-shop", "names-one", "names-two"];
const network = `${application}_default`;
const ports = { [first]: 21510, [second]: 21511 };

const commands = {
  minio: "minio server /data",
  etcd: "etcd --data-dir /data --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379",
};

const serviceOf = (store) => `  ${store}:
    image: ${imageOf(store, lineName(milvusVersion))}
    command: ${commands[store]}`;

const program = (name, more = "", queue = usualQueue) => `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage ${queue}, etcd, minio
  expose client 127.0.0.1:${ports[name]}
  allow known-vulnerability "a test of each line"
  ${more}
  target compose { out "${name}"; join "${network}" { members standalone } }
>
`;

const placeOf = (name) => ({ host: "127.0.0.1", port: ports[name], user: "", password: "" });

await withClusters(() => {
  const folder = new Cluster(`cluster ${application}`);
  const shell = (script) => folder.shell(`set -e\n${script}`);
  const up = (name) => `cd ${name}; ${prepare} compose.yaml; docker compose up -d --wait`;

  async function startApplication(...names) {
    const services = names.map(serviceOf).join("\n");
    await shell(
      `cat >compose.yaml <<'END'\nname: ${application}\nservices:\n${services}\nEND\n${up(".")}`,
    );
  }

  const objectsIn = (project) =>
    shell(
      `cd ${project}; docker compose exec -T -e MC_HOST_s=http://minioadmin:minioadmin@localhost:9000 minio mc ls -r s`,
    );
  const keysIn = (project) =>
    shell(`cd ${project}; docker compose exec -T etcd etcdctl get --prefix --keys-only by-dev`);

  /** Builds with release 0.8 if it is at hand. Otherwise takes out the aliases, which that release did not write. */
  const buildWithPlainNames = () =>
    shell(`if node "\${MILVUSC_LAST_RELEASE:-none}" --version 2>/dev/null | grep -q '0\\.8\\.'; then
        node "$MILVUSC_LAST_RELEASE" build
      else
        milvusc build; sed -i 's/-of-${first}//g' ${first}/compose.yaml
      fi`);

  const commandsIn = (text) => /^ *\(set -e$.*?^ *\)$/ms.exec(text.replace(/^ *\$ /gm, ""))[0];

  afterEach(async () => {
    for (const name of [first, second]) await new Cluster(`cluster ${name}`).remove();
    await folder.remove();
  }, patience);

  test(
    "beside an application with its own minio and etcd",
    async () => {
      await startApplication("minio", "etcd");
      folder.write(program(first));
      await shell(`milvusc build; ${up(first)}`);
      await smoke(placeOf(first), "--keep");

      expect(await objectsIn(".")).toBe("");
      expect(await keysIn(".")).toBe("");
      expect(await objectsIn(first)).toContain("insert_log");
      await shell(`cd ${first}; docker compose run --rm data-check; milvusc doctor`);
      await smoke(placeOf(first), "--check");
    },
    patience,
  );

  test.each(["kafka", "pulsar"])(
    "%s keeps its messages when it gets an alias, and gives Milvus that alias",
    async (queue) => {
      await shell(
        `docker network create --label com.docker.compose.project=${application} ${network}`,
      );
      folder.write(program(first, "", queue));
      await buildWithPlainNames();
      await shell(up(first));
      await smoke(placeOf(first), "--keep");

      // This container takes the queue's name, and listens on no port.
      await shell(`docker run -d --init --label com.docker.compose.project=${application} --network ${network} \\
        --network-alias ${queue} --entrypoint sleep milvusdb/milvus:v${milvusVersion} 1h`);
      await shell(`milvusc build --force; ${up(first)}`);
      await smoke(placeOf(first), "--check");
      await smoke(placeOf(first), "--collection=later");
    },
    patience,
  );

  test(
    "two clusters on one network",
    async () => {
      await startApplication("minio");
      folder.write(program(first) + program(second));
      const { errors } = await folder.tryShell("milvusc build");
      const hosts = errors.match(/(?<=http:\/\/)[\w-]+(?=:19530 )/g);
      expect(new Set(hosts).size).toBe(2);

      for (const name of [first, second]) await shell(up(name));
      const resolve = (host) =>
        shell(`docker run --rm --network ${network} --entrypoint getent milvusdb/milvus:v${milvusVersion} ahostsv4 ${host} |
          cut -d' ' -f1 | sort -u`);

      // A client on the network gets these addresses.
      const places = [];
      for (const host of hosts)
        places.push({ ...placeOf(first), host: (await resolve(host)).trim(), port: 19530 });
      expect((await resolve("standalone")).trim().split("\n")).toEqual(
        places.map(({ host }) => host).sort(),
      );

      for (const [index, name] of [first, second].entries()) {
        await smoke(places[index], "--keep", `--collection=in_${index}`);
        await smoke(placeOf(name), "--check", `--collection=in_${index}`);
      }
    },
    patience,
  );

  test(
    "a cluster of 0.8 whose objects are in the application's MinIO is repaired by the steps of build",
    async () => {
      await startApplication("minio");
      folder.write(program(first));
      await buildWithPlainNames();
      await shell(up(first));
      await smoke(placeOf(first), "--keep");
      const foreign = await objectsIn(".");
      expect(foreign).toContain("insert_log");
      expect(await objectsIn(first)).toBe("");

      const diagnosis = await folder.tryShell(`cd ${first}; milvusc doctor --format json`);
      expect(JSON.parse(diagnosis.output).diagnostics[0].code).toBe("shadowed-store");

      const refusal = await folder.tryShell("milvusc build --force");
      expect(refusal.isGood).toBe(false);

      // The user accepts the change too early.
      folder.write(program(first, 'allow data-left-behind for minio "copied"'));
      await shell("milvusc build --force");
      expect((await folder.tryShell(`set -e; ${up(first)}`)).isGood).toBe(false);
      expect(await shell(`cd ${first}; docker compose logs standalone`)).toContain(
        "Milvus is not started",
      );
      expect(await objectsIn(first)).toBe("");

      await shell(commandsIn(refusal.errors));
      await shell(commandsIn(refusal.errors));
      await shell(`docker compose stop; ${up(first)}`);
      await smoke(placeOf(first), "--check");
      await smoke(placeOf(first), "--collection=later");
    },
    patience,
  );

  test(
    "one whose metadata and objects are both elsewhere is repaired by the steps of the doctor",
    async () => {
      await startApplication("minio", "etcd");
      folder.write(program(first));
      await buildWithPlainNames();
      await shell(up(first));
      await smoke(placeOf(first), "--keep");
      expect(await keysIn(first)).toBe("");
      await shell(`cd ${first}; ${awaitRecord}`);

      // No file shows the application, so the build only warns.
      const built = await folder.tryShell("mv compose.yaml hidden.yaml; milvusc build --force");
      expect(built).toMatchObject({
        isGood: true,
        errors: expect.stringContaining("milvusc doctor"),
      });
      expect((await folder.tryShell(`set -e; ${up(first)}`)).isGood).toBe(false);

      const { output, errors } = await folder.tryShell(`cd ${first}; milvusc doctor`);
      expect(output + errors).toContain("error[shadowed-store]: Milvus lacks data");
      await shell(commandsIn(output + errors));
      await shell(`docker compose -f hidden.yaml stop; ${up(first)}`);
      await smoke(placeOf(first), "--check");
      await smoke(placeOf(first), "--collection=later");
    },
    patience,
  );
});
