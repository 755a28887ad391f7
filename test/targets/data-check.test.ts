/** Where the data check is in the output. test/oracles/data-check.test.ts runs it against real stores. */
import { execFileSync } from "node:child_process";
import { expect, onTestFinished, test, vi } from "vitest";
import { containerOf, documentsOf, Machine } from "../support/data-check.ts";

const emitted = (body, target) => documentsOf(`cluster a ${body}`, target);
const servicesOf = (body) => emitted(body, "compose")[0].services;
const podsOf = (body) => emitted(body, "k8s").flatMap(({ spec }) => spec?.template?.spec ?? []);

test("Milvus runs the check itself, and no service depends on the one that runs it by hand", () => {
  const services = servicesOf("standalone < milvus 2.6.27; attu >");
  const { standalone, "data-check": byHand } = services;
  expect(Object.keys(services)).toEqual(["etcd", "minio", "attu", "standalone", "data-check"]);
  expect(Object.keys(standalone).at(-1)).toBe("command");
  expect(standalone.command.slice(-4)).toEqual(["data-check", "milvus", "run", "standalone"]);
  expect(standalone.command).toContain(byHand.command[0]);
  expect(standalone.depends_on).toEqual({
    etcd: { condition: "service_healthy", restart: true },
    minio: { condition: "service_healthy", restart: true },
  });
  expect([byHand.profiles, byHand.depends_on]).toEqual([["data-check"], undefined]);
});

test.each([
  [
    "2.6.27",
    { mixcoord: undefined, proxy: "record", streamingnode: "compare", datanode: "compare" },
  ],
  ["2.3.22; rootcoord; datacoord; querycoord", { datacoord: undefined, rootcoord: "record" }],
])("only the role that deletes objects writes marks: %s", (version, duties) => {
  for (const target of ["compose", "k8s"])
    for (const [role, duty] of Object.entries(duties)) {
      const { variables } = containerOf(
        `cluster a distributed < milvus ${version} >`,
        target,
        role,
      );
      expect([role, variables.DATA_CHECK_DOES]).toEqual([role, duty]);
    }
});

test("on Kubernetes, only Milvus has the check, and its record is immutable", () => {
  const body = "distributed < milvus 2.5.27 >";
  const record = emitted(body, "k8s").find(({ metadata }) => metadata?.name === "data-check");
  expect(record).toMatchObject({ kind: "ConfigMap", immutable: true });
  for (const pod of podsOf(body))
    expect(JSON.stringify(pod).includes("data-check")).toBe(
      pod.containers[0].image.includes("/milvus:"),
    );
});

test.each([
  "standalone < milvus 2.6.27 >",
  "distributed < milvus 2.5.27; storage pulsar(3) >",
  "distributed < milvus 2.4.24; storage kafka(3) >",
  "distributed < milvus 3.0.6; storage woodpecker(3); monitor >",
  'standalone < milvus 2.6.27; backup { keep 2; to s3 "s3.example.com:443" { bucket dumps; credentials secret d } } >',
])("Flux finds no variable to replace in the manifests: %s", (body) => {
  // Flux takes two dollar signs for one, as Kubernetes does.
  const text = JSON.stringify(emitted(body, "k8s")).replaceAll("$$", "");
  expect(text.match(/.{0,30}\$\{.{0,30}/g)).toBeNull();
});

test("a user who is not root gets the record", () => {
  const services = servicesOf('standalone < milvus 3.0.6; target compose { data all "./v" } >');
  expect(services["standalone-owner"].volumes).toEqual(
    expect.arrayContaining(services.standalone.volumes.slice(1)),
  );
  expect(services.standalone.volumes.slice(1)).toEqual([
    "data-check:/data-check",
    "./v/data-check:/data-check-names",
  ]);
});

test.each(["compose", "k8s"])("`data-check off` leaves all of it out: %s", (target) => {
  const text = JSON.stringify(emitted("distributed < milvus 2.6.27; data-check off >", target));
  expect(text).not.toMatch(/data.check|"restart":true/i);
});

test("the script has only the parts that its cluster needs", () => {
  const scriptOf = (body) => containerOf(`cluster a standalone < ${body} >`).script;
  const usual = scriptOf("milvus 2.6.27");
  const parts = [
    ["milvus 2.4.24", "hmac"],
    ["storage rocksmq", "queue_folder"],
    ['external s3 "s3.example.com:443" { bucket abc; credentials secret s }', "useVirtualHost"],
    ["storage embedded-etcd", "ETCD_DATA_DIR"],
    ['external etcd "e:2379" { credentials secret e }', "log_in"],
  ];
  for (const [body, word] of parts) {
    expect([usual.includes(word), scriptOf(body).includes(word)]).toEqual([false, true]);
    execFileSync("bash", ["-n"], { input: scriptOf(body) });
  }
  expect(usual).not.toMatch(/^#(?:if|end)|@\w+@|kubectl/m);
});

test("a new backup does not change the container of Milvus, whose refusal names backup.sh where it can exist", () => {
  const milvusOf = (more) => servicesOf(`standalone < milvus 2.6.27; ${more} >`).standalone;
  expect(milvusOf('backup { to "./backups" }')).toEqual(milvusOf(""));
  const commands = ["", 'external etcd "e:2379"'].map((more) => milvusOf(more).command.join());
  expect(commands.map((one) => one.includes("sh backup.sh restore"))).toEqual([true, false]);
});

test("one more replica leaves the check and the running replica as they are", () => {
  const [one, two] = [1, 2].map(
    (count) => `distributed < milvus 2.6.27; querynode x${count} { memory 32Gi } >`,
  ) as [string, string];
  const pods = (body: string) => emitted(body, "k8s").flatMap(({ spec }) => spec?.template ?? []);
  expect(pods(two)).toEqual(pods(one));
  const { services } = emitted(one, "compose")[0];
  expect(emitted(two, "compose")[0].services).toEqual({
    ...services,
    querynode: { ...services.querynode, scale: 2 },
  });
});

test("the cleanup of a test kills no process group that has ended, because IDs are reused", async () => {
  const machine = new Machine();
  await machine.run({ script: "true", variables: {} });
  const running = machine.start({ script: "sleep 600", variables: {} });

  const kill = vi.spyOn(process, "kill");
  onTestFinished(() => kill.mockRestore());
  machine.remove();

  expect(kill.mock.calls).toEqual([[-running.child.pid, "SIGKILL"]]);
  expect(await running.ended).toBe("SIGKILL");
});
