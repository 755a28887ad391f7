/**
 * Moves a filled PVC of a running Milvus: `node bench/copy.mjs [--runs N]`. Reports the downtime beside the estimate of the
 * script's checks, and compares the verified copy with `cp -a` in a pod with 256 MiB. It needs the node in
 * MILVUSC_NODE_KUBECONFIG, with the images of a standalone and 10 GB of disk.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { count, describeMachine, median, verdict } from "./lib.mjs";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_LIVE_MILVUS: version = "2.6.27" } =
  process.env;
if (!kubeconfig) {
  process.stderr.write("MILVUSC_NODE_KUBECONFIG is not set\n");
  process.exit(2);
}

const pathOf = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));

function shell(commands, input = "") {
  const script = `set -e; PATH=$PWD:$PATH; kube() { kubectl --namespace bench-copy "$@"; }\n${commands}`;
  const env = { ...process.env, KUBECONFIG: kubeconfig };
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script], {
    cwd: folder,
    env,
    input,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout;
}

const programWith = (gibibytes) => `cluster bench standalone <
  milvus ${version}; storage rocksmq, etcd, minio; standalone { disk ${gibibytes}Gi }
  target k8s { out "deploy"; namespace bench-copy }
>`;

const loads = {
  "2 GB": "for n in $(seq 32); do head -c 64M /dev/urandom >$n; done",
  "100,000 small files":
    "for n in $(seq 100); do mkdir $n; head -c 1000K /dev/urandom | split -b 1K -a 3 - $n/; done",
};

/** Only the verified copy waits for the disk, so the ratio is rather too high. */
const measuring = `timed() {
    rm -rf /to/load; sync -f /to
    start=$(date +%s%N); "$@" >/dev/null 2>&1; echo $((($(date +%s%N) - start) / 1000000))
  }
  for _ in $(seq ${count("runs", 3)}); do timed cp -a /from/load /to; timed copy as-store; done`;

/** Returns the lines of `measuring`, for the load in the spare that the move has left. */
function timeCopies() {
  const tasks = readFileSync(pathOf("../src/operate/procedures/file-tasks.sh"), "utf8");
  const container = {
    name: "copy",
    image: `docker.io/milvusdb/milvus:v${version}`,
    command: ["bash", "-c", `${tasks}\n${measuring}`],
    resources: { requests: { cpu: "10m" }, limits: { cpu: 1, memory: "256Mi" } },
    volumeMounts: [
      { name: "from", mountPath: "/from", subPath: "bench" },
      { name: "to", mountPath: "/to" },
    ],
  };
  const spec = {
    restartPolicy: "Never",
    securityContext: JSON.parse(
      shell("kube get pod standalone-0 -o jsonpath={.spec.securityContext}"),
    ),
    containers: [container],
    volumes: [
      { name: "from", persistentVolumeClaim: { claimName: "data-standalone-0-spare" } },
      { name: "to", emptyDir: {} },
    ],
  };
  shell(
    "kube create -f -",
    JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "timing" }, spec }),
  );
  shell(
    "kube wait pod/timing --for=jsonpath='{.status.containerStatuses[0].state.terminated}' --timeout=1h",
  );
  return shell("kube logs timing").trim().split("\n").map(Number);
}

/** From the step that stops Milvus to the end of the script, when Milvus is ready. */
function timeMove(gibibytes) {
  shell("cat >cluster.mvs; milvusc build --script move.sh || true", programWith(gibibytes));
  const start = Date.now();
  const output = shell("sh move.sh");
  const [, minutes, seconds] = /\[(\d+):(\d+)\] Step 2 /.exec(output);
  const downtime = Math.round((Date.now() - start) / 1000 - minutes * 60 - seconds);
  return `estimated downtime ${/Estimated downtime: ([^,]+)/.exec(output)[1]}, measured ${downtime} seconds`;
}

process.stdout.write(`${describeMachine()}\n`);
shell("kubectl create namespace bench-copy");
try {
  shell(
    `ln -s '${pathOf("../dist/milvusc.js")}' milvusc; cat >cluster.mvs; milvusc build
    kubectl apply -k deploy; kube rollout status statefulset/standalone --timeout=20m`,
    programWith(10),
  );
  for (const [index, [name, filling]] of Object.entries(loads).entries()) {
    shell(
      "kube exec -i standalone-0 -- bash -e",
      `cd /var/lib/milvus; rm -rf bench; mkdir -p bench/load; cd bench/load; ${filling}; sync -f .`,
    );
    process.stdout.write(`${name}: ${timeMove(9 - index)}\n`);
    const times = timeCopies();
    const [plain, verified] = [0, 1].map((rest) => times.filter((_, at) => at % 2 === rest));
    const ratio = median(verified.map((time, at) => time / plain[at]));
    process.stdout.write(
      `${name}: cp -a ${median(plain)} ms, verified copy ${median(verified)} ms, ` +
        `ratio ${ratio.toFixed(2)}, ${verdict(ratio, 2.5)}\n`,
    );
    shell("kube delete pod/timing pvc/data-standalone-0-spare");
  }
} finally {
  shell("kubectl delete namespace bench-copy --wait=false");
  rmSync(folder, { recursive: true });
}
