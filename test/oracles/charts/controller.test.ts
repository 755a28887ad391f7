/**
 * The real operator against a real API server. `MILVUSC_OPERATOR` is its program `manager`, beside its folder
 * config/assets as in its image. It finds an etcd and a mock of S3 on loopback. No pod fits on any node.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { leftovers } from "../../../targets/operator/leftovers.ts";
import { operator } from "../../../targets/operator/target.ts";
import { emitted } from "../../generator/compiled.ts";
import { resolveText, type Tree } from "../../targets/k8s/manifests.ts";
import { findApiServer, newest } from "../api-server.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { violations } from "./properties.ts";

const { MILVUSC_OPERATOR: manager = "", MILVUSC_OPERATOR_CRD: definitions = "" } = process.env;
const definition = definitions.split(":").at(-1) ?? "";
const namespace = "charts-operator";
const patience = { timeout: 200_000, interval: 2000 };
const slow = { timeout: 600_000 };

const find = () =>
  existsSync(manager) && existsSync(definition)
    ? findApiServer({ ...newest, port: 16663 })
    : { reason: "set MILVUSC_OPERATOR and MILVUSC_OPERATOR_CRD" };

const program = (head: string, body = "", block = "") =>
  resolveText(`cluster ${head} < milvus 2.6.27; ${body}
    external etcd "etcd.test:16671"
    external s3 "s3.test:16673" { bucket data; credentials secret login }
    target operator { namespace ${namespace}; place all { node-label "no-such" "node" }; ${block} } >`);

const textsOf = (one: ReturnType<typeof program>) =>
  emitted(one, operator)
    .filter(({ path }) => path.endsWith(".yaml"))
    .map(({ text }) => text);

withOracle("operator-controller", find, ({ start, kubectl, stop }) => {
  const work = mkdtempSync(join(oracleFolder("controller"), "run-"));
  const env = { ...process.env, KUBECONFIG: join(work, "kubeconfig") };
  const children: ChildProcess[] = [];
  const ask = (line: string, input?: string) => {
    const { status, stdout, stderr } = kubectl(
      ["--namespace", namespace, ...line.split(" ")],
      input,
    );
    if (status !== 0) throw new Error(stderr);
    return stdout;
  };
  const get = (what: string): Tree => JSON.parse(ask(`get ${what} -o json`));
  // The language refuses loopback addresses, which no pod could use.
  const apply = (texts: readonly string[]) =>
    ask("apply -f -", texts.join("---\n").replace(/(?:etcd|s3)\.test/g, "127.0.0.1"));

  beforeAll(async () => {
    start();
    ask(`apply --server-side -f ${definition}`);
    await vi.waitFor(() => get("milvus").items, patience);
    ask(`create namespace ${namespace}`);
    ask("create secret generic login --from-literal=accesskey=a --from-literal=secretkey=b");
    writeFileSync(env.KUBECONFIG, ask("config view --flatten --minify"), { mode: 0o600 });
    const launch = (command: string, args: readonly string[], cwd = work) =>
      children.push(spawn(command, args, { cwd, env, stdio: "ignore" }));
    const clients = "http://127.0.0.1:16671";
    launch("etcd", [
      `--listen-client-urls=${clients}`,
      `--advertise-client-urls=${clients}`,
      "--listen-peer-urls=http://127.0.0.1:16672",
    ]);
    launch("node", [
      "-e",
      'http.createServer((_, answer) => answer.end("<LocationConstraint/>")).listen(16673, "127.0.0.1")',
    ]);
    const quiet = [
      "--metrics-bind-address=0",
      "--health-probe-bind-address=0",
      "--stop-reconcilers=milvusupgrade,milvuscluster",
    ];
    launch(
      manager,
      [...quiet, `--watch-namespace=${namespace}`, "--tool-image=127.0.0.1:5000/tools"],
      dirname(manager),
    );
  }, 120_000);

  afterAll(() => {
    kubectl(["--namespace", namespace, "delete", "milvus", "--all", "--timeout=40s"]);
    kubectl(["delete", "namespace", namespace, "--wait=false"]);
    for (const child of children) child.kill("SIGKILL");
    stop();
    rmSync(work, { recursive: true, force: true, maxRetries: 5 });
  }, 120_000);

  const earlier = readFileSync(join(import.meta.dirname, "earlier/milvus.yaml"), "utf8");
  const source = readFileSync(join(import.meta.dirname, "earlier/main.mvs"), "utf8");
  const origins = [
    ["old", [earlier]],
    ["new", textsOf(resolveText(source.replace("cluster old", "cluster new")))],
  ] as const;

  test.for(origins)(
    "settings of the %s release's output can be removed and changed",
    slow,
    async ([name, first]) => {
      const template = () => get(`deployment ${name}-milvus-standalone`).spec.template;
      const variables = () =>
        template()
          .spec.containers[0].env.filter(
            ({ valueFrom }: Tree) => !valueFrom?.configMapKeyRef?.optional,
          )
          .map((one: Tree) => one.name)
          .join();
      const types = () => get("service").items.map(({ spec }: Tree) => spec.type);
      apply(first);
      await expect.poll(variables, patience).toContain("TLSMODE");
      await expect.poll(types, patience).toContain("LoadBalancer");

      const plain = textsOf(program(`${name} standalone`));
      apply(plain);
      await expect.poll(variables, patience).not.toMatch(/SECURITY|PROXY_HTTP_PORT/);
      await expect.poll(types, patience).not.toContain("LoadBalancer");
      expect(JSON.stringify(template())).not.toMatch(/"name":"(?:certificate|root)"/);
      expect(template().spec.containers[0].ports[0].containerPort).toBe(19530);

      const rest = () =>
        JSON.stringify([template(), get("ingress").items, get("service").items]).match(
          /"OWN"|"a\/\w+"|"Ingress"/g,
        );
      expect(rest()).toEqual(expect.arrayContaining(['"OWN"', '"a/pod"', '"Ingress"']));
      for (const { command } of leftovers(parse(first[0] ?? ""), parse(plain[0] ?? "")))
        expect(run("sh", ["-c", command], { env }).status, command).toBe(0);

      const before = template().metadata.annotations;
      apply(
        textsOf(
          program(
            `${name} standalone`,
            "config { proxy.maxNameLength 77 }; healthcheck { interval 47s }",
          ),
        ),
      );
      await expect.poll(() => template().metadata.annotations, patience).not.toEqual(before);
      expect(get(`configmap ${name}`).data["user.yaml"]).toContain("maxNameLength: 77");
      expect(template().spec.containers[0].livenessProbe.periodSeconds).toBe(47);
      expect(rest()).toBeNull();
    },
  );

  test(
    "the pods of a distributed cluster have the properties of the other targets",
    slow,
    async () => {
      const one = program(
        "wide distributed",
        `authorization off
       authorization off; expose client 443; proxy x2 { spread zone }; querynode x2..8 { cpu 1; memory 8Gi; disk 77Gi }
       roles { variables { NOTE "{{ .Name }}" } }; tls server { certificate secret t }
       backup "0 2 29 2 *" { to s3 "s3.test:16673" { bucket dumps; credentials secret login } }`,
        `service node-port 31643; storage-class querynode fast; annotate serviceaccount all "a/b" "c"
       annotate pod all "a/b" "{{ .Name }}"; label pod all "a/b" "c"; ingress "g.test" { tls secret t; rest "r.test" }`,
      );
      apply(textsOf(one));
      await expect
        .poll(() => get("deployment wide-milvus-querynode-1").kind, patience)
        .toBe("Deployment");
      await expect
        .poll(() => get("deployment wide-milvus-querynode-0").spec.replicas, patience)
        .toBeGreaterThan(0);
      const { items } = get(
        "deployment,service,serviceaccount,ingress,networkpolicy,pdb,hpa,cronjob",
      );
      const objects = items.filter(({ metadata }: Tree) => /^wide|^backup/.test(metadata.name));
      const named = JSON.parse(JSON.stringify(objects).replaceAll("127.0.0.1", "s3.test"));
      expect(
        violations({
          objects: named,
          deployment: one.deployment,
          target: "operator",
          warnings: [],
        }),
      ).toEqual([]);
      const { volumes, containers } = get("deployment wide-milvus-querynode-0").spec.template.spec;
      const disk = volumes.find(({ ephemeral }: Tree) => ephemeral).name;
      expect(containers[0].volumeMounts.map(({ name }: Tree) => name)).toContain(disk);
    },
  );
});
