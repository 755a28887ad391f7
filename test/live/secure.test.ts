/** The production starter on Compose, with TLS: who gets in, what each network reaches, and the password of root. */
import { expect, test } from "vitest";
import { milvusImage } from "../../src/catalog/images.ts";
import { recipe } from "../docs/recipes.ts";
import { openJourney } from "./cluster.ts";
import { securePrograms } from "./programs.ts";
import { milvusVersion, recent } from "./releases.ts";

const cluster = openJourney("secure", recent(milvusVersion));
const { older, newer } = securePrograms(cluster.version);
const certificate = ["--certificate", `${cluster.home}/tls.crt`];
const [second, third] = ["second-Pa55word", "third $password"];
let first = "";
let transcript = "";

async function apply(options = "") {
  const output = await cluster.apply(options);
  transcript += output;
  return output;
}

async function expectOnly(password, rejected, rows = cluster.rows) {
  cluster.login = [...certificate, "--password", password];
  await cluster.expectRows(rows);
  for (const other of rejected)
    await expect(cluster.client("login", `--password=${other}`), `root:${other}`).rejects.toThrow(
      /UNAUTHENTICATED|illegal connection/,
    );
}

function storePassword(password) {
  const variables = cluster.read(".env").replace(/^MILVUS_ROOT_PASSWORD=.*\n/m, "");
  cluster.write(".env", `${variables}MILVUS_ROOT_PASSWORD='${password}'\n`);
}

test("it admits only its generated passwords", async () => {
  cluster.write("cluster.mvs", older);
  await cluster.shell(`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost \\
      -addext subjectAltName=DNS:localhost -keyout ../tls.key -out ../tls.crt
    mkdir -p secrets/milvus-tls; install -m 644 ../tls.crt ../tls.key secrets/milvus-tls`);
  first = (await cluster.shell(/To see the password, run:\n(.*)/.exec(await apply())[1])).trim();
  cluster.login = [...certificate, "--password", first];
  await cluster.fill();
  await expectOnly(first, ["", "Milvus"]);

  const askStore = (login) =>
    cluster.attempt(
      `docker compose exec -T minio sh -c 'MC_HOST_own=http://${login}@127.0.0.1:9000 mc --config-dir /tmp/mc ls own'`,
    );
  expect((await askStore("$MINIO_ROOT_USER:$MINIO_ROOT_PASSWORD")).text).toContain("a-bucket");
  expect((await askStore("minioadmin:minioadmin")).text).toMatch(/Access Key Id/i);
});

test("each network reaches the members that `graph` names, and nothing else", async () => {
  const graph = await cluster.shell("milvusc graph --target compose --format json");
  const ports = { etcd: 2379, minio: 9000, standalone: 19530 };
  const services = new Map();
  for (const [service, port] of Object.entries(ports)) {
    const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}";
    const addresses = await cluster.shell(`docker inspect -f '${format}' $name-${service}-1`);
    for (const address of addresses.match(/\S+/g)) services.set(`${address}/${port}`, service);
  }

  const probe = 'for at; do timeout 5 bash -c "exec 3<>/dev/tcp/$at" && echo $at & done; wait';
  const { networks } = JSON.parse(graph).clusters[0];
  expect(networks.length).toBeGreaterThan(1);
  for (const { name, members } of networks) {
    const reached =
      await cluster.shell(`docker run --rm --network ${cluster.name}_${name} --entrypoint bash \\
      ${milvusImage(cluster.version, false)} -c '${probe}' bash ${[...services.keys()].join(" ")}`);
    const names = reached.match(/\S+/g).map((socket) => services.get(socket));
    expect([...new Set(names)].sort(), name).toEqual(members.toSorted());
  }

  const published = await cluster.shell("docker ps --filter name=^$name --format '{{.Ports}}'");
  expect(published.match(/\S+(?=->)/g)).toEqual([`127.0.0.1:${cluster.port}`]);
});

test("a new password works, and a rollback says that it has brought the old one back", async () => {
  const copiedRows = cluster.rows;
  cluster.write("cluster.mvs", newer);
  expect(await apply("--upgrade copy")).toContain(`with ${copiedRows} rows`);
  storePassword(second);
  await apply("--set-root-password");
  await expectOnly(second, [first]);

  cluster.write("cluster.mvs", older);
  expect(await apply("--rollback")).toContain("rejected the root password");
  await expectOnly(first, [second], copiedRows);
});

test("the manual resets a forgotten password, and no password is shown or stored", async () => {
  storePassword(third);
  const [, , { text }] = recipe("passwords", "Reset a forgotten root password");
  transcript += await cluster.shell(text.replace("milvusc apply", "$& --yes"));
  await expectOnly(third, [first, "Milvus"]);

  const stored = await cluster.shell(`grep -rh --exclude=.env '' .
    docker volume inspect $(docker volume ls -q --filter name=^$name)`);
  for (const password of [first, second, third])
    expect(transcript + stored).not.toContain(password);
});
