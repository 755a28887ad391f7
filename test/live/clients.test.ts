/** The current pymilvus and Node's client beside the starter: with a login, and then with TLS as the manual shows it. */
import { expect, test } from "vitest";
import { shellWord } from "../../src/base/text/shell.ts";
import { recipe } from "../docs/recipes.ts";
import { openJourney, takesAnyHit } from "./cluster.ts";
import { clientPrograms, replaced } from "./programs.ts";
import { milvusVersion, recent } from "./releases.ts";

const cluster = openJourney("clients", recent(milvusVersion));
const { withLogin, withTls } = clientPrograms(cluster.version);
const tools = process.env.MILVUSC_CLIENTS ?? "";
const [python, node] = recipe("connecting", "Connect with TLS").map(({ text }) => text);
const password = "test-password-1";
// By default, Node's client fetches all fields, which a Milvus without a search engine can't return.
const fields = takesAnyHit(cluster.version) ? ', output_fields: ["id"]' : "";

/** Each client continues the manual's script: it adds a row, and prints the id that a search for its vector finds. */
const clients = [
  {
    id: 1,
    file: "client.py",
    program: `${tools}/current-python/bin/python`,
    trust: /^ +server_pem_path=.*\n.*\n/m,
    script: `${python}
if not client.has_collection("notes"):
    client.create_collection("notes", dimension=2, consistency_level="Strong")
client.upsert("notes", [{"id": 1, "vector": [1.0, 0.0]}])
print("found", client.search("notes", [[1.0, 0.0]], limit=1)[0][0]["id"])
`,
  },
  {
    id: 2,
    file: "client.mjs",
    program: "node",
    // The server name stays, because Node.js refuses an IP address in its place before it sees a certificate.
    trust: /rootCertPath: "[^"]+", /,
    script: `${node}
const collection_name = "notes";
const { status } = await client.upsert({ collection_name, data: [{ id: 2, vector: [0, 1] }] });
if (status.error_code !== "Success") throw new Error(status.reason);
const { results } = await client.search({ collection_name, data: [[0, 1]], limit: 1${fields} });
console.log("found", results[0].id);
`,
  },
];

type Client = (typeof clients)[number];

function run(client: Client, { scheme = "http", hasCa = false, token = `root:${password}` }) {
  const address = ["https://milvus:19530", `${scheme}://127.0.0.1:${cluster.port}`];
  const script = replaced(client.script, address, ...(hasCa ? [] : [[client.trust, ""]]));
  cluster.write(client.file, script);
  return cluster.attempt(
    `MILVUS_TOKEN=${shellWord(token)} timeout 200 ${shellWord(client.program)} ${client.file}`,
  );
}

async function expectSearch(client: Client, options = {}): Promise<void> {
  const { isGood, text } = await run(client, options);
  expect(isGood, text).toBe(true);
  expect(text).toMatch(takesAnyHit(cluster.version) ? /found \d+/ : `found ${client.id}\n`);
}

async function expectRefusal(client: Client, options: object, reason: RegExp): Promise<void> {
  const { isGood, text } = await run(client, options);
  expect([isGood, text]).toEqual([false, expect.stringMatching(reason)]);
}

test("each client searches with root's password, and with no other", async () => {
  expect(tools, "MILVUSC_CLIENTS is not set").not.toBe("");
  await cluster.shell(`ln -s ${shellWord(tools)}/current-node/node_modules ../node_modules`);
  cluster.write("cluster.mvs", withLogin);
  cluster.write(".env", `MILVUS_ROOT_PASSWORD=${password}\n`);
  await cluster.apply();

  for (const client of clients) {
    await expectSearch(client);
    await expectRefusal(client, { token: "root:Milvus" }, /UNAUTHENTICATED/);
  }
});

test("with TLS, each client searches if it has the private CA, and uses https", async () => {
  // The certificate lacks 127.0.0.1, so the clients must use their server name.
  await cluster.shell(`key='-x509 -newkey rsa:2048 -nodes'; tls=secrets/milvus-tls; mkdir -p $tls
    openssl req $key -subj /CN=private-ca -keyout ../ca.key -out ca.crt
    openssl req $key -subj /CN=milvus -CA ca.crt -CAkey ../ca.key -keyout $tls/tls.key -out $tls/tls.crt \\
      -addext subjectAltName=DNS:milvus -addext basicConstraints=CA:FALSE
    chmod 644 $tls/tls.key`);
  cluster.write("cluster.mvs", withTls);
  await cluster.apply();

  for (const client of clients) {
    await expectSearch(client, { scheme: "https", hasCa: true });
    await expectRefusal(client, { scheme: "https" }, /certificate/i);
    await expectRefusal(client, { scheme: "http" }, /UNAVAILABLE/);
  }
});
