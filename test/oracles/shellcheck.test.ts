/** ShellCheck reads the scripts of the data check, which together have every part of its source, and those of `--script`. */
import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { sources } from "../../targets/shared/data-check/script.ts";
import { sampleOf } from "../generator/runs.ts";
import { kubernetesMoves, scriptedPlainly } from "../operate/scripts/kubernetes-scripts.ts";
import { importWith, moves, scripted, switches } from "../operate/scripts/scripts.ts";
import { containerOf } from "../support/data-check.ts";
import { isThere, run, withOracle } from "./support.ts";

const bucket = 'external s3 "s3.example.com:443" { bucket abc';
const programs = [
  "standalone < milvus 2.6.27 >",
  'standalone < milvus 2.4.24; storage natsmq; config { minio.rootPath "a b"; etcd.metaSubPath m } >',
  'standalone < storage embedded-etcd, local, rocksmq; target compose { data all "./v" } >',
  "standalone < storage embedded-etcd >",
  "standalone < storage local >",
  'standalone < config { common.preCreatedTopic.enabled true; common.preCreatedTopic.names "a,b" } >',
  `standalone < milvus 2.4.24; ${bucket}; credentials secret s } >`,
  "standalone < storage etcd { disk off }, minio { disk off } >",
  `standalone < ${bucket} } >`,
  `standalone < storage rocksmq; ${bucket} } >`,
  `standalone < ${bucket}; credentials secret s; tls on { ca secret c } } >`,
  'standalone < external etcd "e:2379" { credentials secret e; tls on { certificate secret c } } >',
  "standalone < storage kafka >",
  "standalone < storage kafka, minio(4) >",
  "standalone < storage seaweedfs >",
  "distributed < >",
  `distributed < ${bucket} } >`,
];

const shellFiles = globSync("src/operate/**/*.sh");

function findings(script, shell = "bash") {
  const { stdout, stderr } = run("shellcheck", [`--shell=${shell}`, "--format=gcc", "-"], {
    input: script,
  });
  return stdout + stderr;
}

withOracle(
  "shellcheck",
  () => (isThere("shellcheck") ? { oracle: undefined } : { reason: "there is no shellcheck" }),
  async () => {
    test.each(await sampleOf(programs, 2))("%s", (program) => {
      const role = program.startsWith("standalone") ? "standalone" : "mixcoord";
      for (const target of ["compose", "k8s"]) {
        const { script } = containerOf(`cluster a ${program}`, target, role);
        expect([target, findings(script)]).toEqual([target, ""]);
        // ShellCheck does not notice a call of a function whose part was left out.
        const defined = (text) => [...text.matchAll(/^(\w+_\w+)\(\) /gm)].map(([, name]) => name);
        const all = defined(sources.join("\n"));
        const lacking = all.filter((name) => !defined(script).includes(name));
        expect(lacking.filter((name) => new RegExp(`\\b${name}\\b`).test(script))).toEqual([]);
        const isCalled = (name) => script.match(new RegExp(`\\b${name}\\b`, "g")).length > 1;
        expect(defined(script).filter((name) => !isCalled(name))).toEqual([]);
      }
    });

    test.each(await sampleOf(Object.entries(moves), 3))(
      "the script of a move: %s",
      async (_, [before, after]) => {
        const { files } = await scripted(before, after, { out: "my out" });
        expect(files["move.sh"]).toContain("milvusc apply");
        expect(findings(files["move.sh"], "sh")).toBe("");
      },
    );

    test.each(await sampleOf(Object.entries(kubernetesMoves), 4))(
      "a move on Kubernetes: %s",
      async (_, [before, after]) => {
        const script = (await scriptedPlainly(before, after)).files["move.sh"];
        expect(findings(script, "sh")).toBe("");
      },
    );

    // These run in containers, or are parts of a script.
    test.each(shellFiles)("%s", (file) => {
      const { stdout, stderr } = run("shellcheck", ["--format=gcc", file]);
      expect(stdout + stderr).toBe("");
    });

    test.each(Object.entries(switches))("the script of a switch: %s", async (_, given) => {
      const { files } = await importWith(given, ["--script", "switch.sh"]);
      expect(files["switch.sh"]).toContain("go_back");
      expect(findings(files["switch.sh"], "sh")).toBe("");
    });
  },
);
