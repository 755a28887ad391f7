/** The examples of src/operate/apply/codes/prerequisites.ts. */
import { Milvus } from "../secrets/milvus.ts";
import { program } from "../world.ts";
import { answer, describeEngine, type Example, reject } from "./example.ts";

const [compose, k8s, helm] = ["compose", "k8s", "helm"].map((target) => program(target));
const memory = "standalone { memory 4Gi }";
const login = "authorization on { root secret root }";
const generated = "storage minio { credentials generated secret store }";
const forbidden = "Error from server (Forbidden):";
const generatedRoot = "authorization on { root generated secret root }";
const beforePasswordSetting = program("compose", generatedRoot, { version: "2.3.22" });

async function storeWrongPassword(world, target) {
  const milvus = new Milvus(world, target);
  await world.apply();
  milvus.stored = "an-outdated-password";
}

const withOwnNames = program("compose", "authorization on { root generated secret root }", {
  block: "service-name standalone milvus; service-name etcd meta",
});

export const prerequisiteExamples: readonly Example[] = [
  {
    code: "exceeded-rank",
    when: "CI allows no outage",
    installed: k8s,
    program: program("k8s", memory),
    command: "apply --yes --fail-on outage",
  },
  {
    code: "missing-secret",
    when: "there is no .env",
    program: program("compose", "storage minio { credentials secret store }"),
  },
  { code: "missing-secret", when: "the namespace is new", program: program("k8s", login) },
  {
    code: "missing-secret",
    when: "two Secrets are missing",
    program: program("k8s", `${login}; storage minio { credentials secret store }`),
  },
  {
    code: "missing-secret-key",
    when: "the Secret has another key",
    program: program("k8s", login),
    prepare: ({ kubernetes }) =>
      kubernetes.put({ kind: "Secret", metadata: { name: "root" }, data: { pass: "eA==" } }),
  },
  {
    code: "lost-secret",
    when: "a new clone has no .env, and the containers are gone",
    installed: program("compose", generated),
    prepare(world) {
      world.docker.containers = [];
      world.clone(program("compose", generated));
    },
  },
  {
    code: "lost-secret",
    when: "the same for root's password, with own names for the services",
    installed: withOwnNames,
    prepare(world) {
      world.docker.containers = [];
      world.clone(withOwnNames);
    },
  },
  {
    code: "wrong-root-password",
    when: "a colleague has changed the password of a Milvus that can't set it at startup",
    program: beforePasswordSetting,
    prepare: (world) => storeWrongPassword(world, "compose"),
  },
  {
    code: "wrong-root-password",
    when: "the same, and the containers are stopped",
    program: beforePasswordSetting,
    async prepare(world) {
      await storeWrongPassword(world, "compose");
      for (const { State } of world.docker.containers) State.Status = "exited";
    },
  },
  {
    code: "wrong-root-password",
    when: "the Secret was edited, and the next change restarts Milvus",
    program: program("k8s", generatedRoot),
    async prepare(world) {
      await storeWrongPassword(world, "k8s");
      world.edit(program("k8s", `${generatedRoot}; ${memory}`));
    },
  },
  {
    code: "conflicting-secret",
    when: "a password was copied into the application's .env, and then changed in the other",
    program: program("compose", generated),
    prepare({ host }) {
      host.writeFile("compose.yaml", "name: shop\ninclude: [deploy/compose.yaml]\n");
      host.writeFile(".env", "STORE_SECRETKEY=first-word\n");
      host.writeFile("deploy/.env", "STORE_SECRETKEY=second-word\n");
    },
  },
  {
    code: "tracked-secrets",
    when: "the application has committed its .env",
    program: program("compose", generated),
    prepare({ host }) {
      host.writeFile("deploy/.env", "LOG_LEVEL=info\n");
      const listing = { status: 0, output: ".env\n", errors: "" };
      host.runGit = (words) => (words.includes(":(literal).env") ? listing : undefined);
    },
  },
  {
    code: "unusable-secret",
    when: "root's password has 80 bytes",
    program: program("k8s", login),
    prepare: (world) => Object.assign(new Milvus(world, "k8s"), { stored: "x".repeat(80) }),
  },
  {
    code: "unknown-root-password",
    when: "a client has changed the password",
    installed: program("k8s", "authorization on { root generated secret root }"),
    prepare: (world) => Object.assign(new Milvus(world, "k8s"), { password: "by-a-client-1" }),
    command: "apply --set-root-password --yes",
  },
  {
    code: "invalid-passwords",
    when: "a new clone lacks the file",
    program: program("helm", "", { block: 'passwords "passwords.yaml" minio.secretKey' }),
  },
  {
    code: "missing-network",
    when: "the application has not been started",
    program: program("compose", "", { block: 'join "web_default" { members standalone }' }),
  },
  {
    code: "missing-volume",
    when: "the volume has not been created",
    program: program("compose", "", { block: 'data etcd external "metadata"' }),
  },
  {
    code: "missing-crd",
    when: "the Prometheus operator is not installed",
    program: program("helm", 'allow widened-access "a test"', {
      block: "set metrics.serviceMonitor.enabled true",
    }),
    prepare: (world) =>
      reject(world.helm, /--dry-run=server/, 'Error: no matches for kind "ServiceMonitor"'),
  },
  {
    code: "missing-chart",
    when: "a program for an air gap has no chart beside it",
    program: program("helm", 'registry "registry.example.com"'),
  },
  {
    code: "missing-right",
    when: "the account may not delete",
    installed: k8s,
    program: program("k8s", memory),
    prepare: ({ kubernetes }) =>
      reject(
        kubernetes,
        /delete --dry-run/,
        `${forbidden} User "ada" cannot delete resource "configmaps" in API group ""`,
      ),
  },
  {
    code: "unexpandable-claim",
    when: "a disk grows in a class without expansion",
    installed: k8s,
    program: program("k8s", "storage etcd { disk 30Gi }"),
    prepare({ kubernetes }) {
      kubernetes.put({
        kind: "PersistentVolumeClaim",
        metadata: { name: "data-etcd-0" },
        spec: { resources: { requests: { storage: "10Gi" } } },
        status: { phase: "Bound" },
      });
      reject(
        kubernetes,
        /patch persistentvolumeclaim/,
        `${forbidden} persistentvolumeclaims "data-etcd-0" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize`,
      );
    },
  },
  {
    code: "unpullable-image",
    when: "the registry lacks the image",
    program: compose,
    prepare({ docker }) {
      answer(docker, /^image inspect/, () => "[]");
      reject(docker, /^pull .*etcd/, "Error response from daemon: manifest unknown");
    },
  },
  {
    code: "occupied-host-port",
    when: "another container has the port",
    program: compose,
    prepare({ docker }) {
      const Ports = { "19530/tcp": [{ HostIp: "0.0.0.0", HostPort: "19530" }] };
      docker.add("wiki-milvus-1", {}, { NetworkSettings: { Ports } });
    },
  },
  {
    code: "occupied-container-name",
    when: "another project has a container of that name",
    program: compose.replace("target compose {", "$& container-name standalone milvus;"),
    prepare: ({ docker }) => docker.add("milvus", {}),
  },
  {
    code: "too-few-processors",
    when: "a program for a server runs on a laptop",
    program: program("compose", "standalone { cpu ..8 }"),
    prepare: (world) => describeEngine(world, { NCPU: 2 }),
  },
  {
    code: "unsupported-quick-start",
    when: "a colleague has an older Docker",
    program: program("compose", "", { block: "quick-start on" }),
    prepare: (world) => describeEngine(world, { ServerVersion: "20.10.24" }),
  },
  {
    code: "exceeded-quota",
    when: "the quota has too few pods and too little storage",
    program: k8s,
    prepare: ({ kubernetes }) =>
      kubernetes.put({
        kind: "ResourceQuota",
        metadata: { name: "team" },
        spec: { hard: { pods: "2", "requests.storage": "20Gi" } },
      }),
  },
  {
    code: "refused-pod",
    when: "a LimitRange allows less memory",
    installed: k8s,
    program: program("k8s", memory),
    prepare: ({ kubernetes }) =>
      reject(
        kubernetes,
        /^create .*--dry-run=server.*--output=json/,
        `${forbidden} error when creating "STDIN": pods "standalone-dry-run" is forbidden: maximum memory usage per Container is 2Gi, but limit is 4Gi`,
      ),
  },
  {
    code: "rejected-object",
    when: "a policy forbids a Service",
    program: k8s,
    prepare: ({ kubernetes }) =>
      reject(
        kubernetes,
        /^apply .*--dry-run=server/,
        `The Service "etcd" is invalid: : ValidatingAdmissionPolicy 'teams' with binding 'teams' denied request: the label team is required`,
      ),
  },
  {
    code: "rejected-release",
    when: "a template of the chart fails",
    program: helm,
    prepare: (world) =>
      reject(
        world.helm,
        /--dry-run=server/,
        "Error: YAML parse error on milvus/templates/service.yaml: error converting YAML to JSON",
      ),
  },
  {
    code: "inaccessible-mount",
    when: "only its owner may read the certificate of a store",
    program: program("compose", 'config { minio.ssl.tlsCACert file secret "store" "ca.crt" }', {
      version: "3.0.6",
    }),
    prepare(world) {
      describeEngine(world, { Name: "laptop" });
      world.clone(world.read(".", "cluster.mvs"), { "deploy/secrets/store/ca.crt": "a" });
      world.owners["/work/deploy/secrets/store/ca.crt"] = { mode: 0o600 };
    },
  },
  {
    code: "docker-snap",
    when: "Ubuntu's installer has added Docker",
    program: compose,
    prepare: (world) => describeEngine(world, { DockerRootDir: "/var/snap/docker/common" }),
  },
  {
    code: "remote-mount",
    when: "the script of the data check is a file, and the engine is on a server",
    program: program("compose", "", { block: "data-check-script file" }),
    prepare(world) {
      describeEngine(world, { Name: "server", OperatingSystem: "Debian" });
      reject(world.docker, /^run/, "Error response from daemon: bind source path does not exist");
    },
  },
];
