/** ShellCheck reads the scripts of `milvusc upgrade`. */
import { expect, test } from "vitest";
import { upgradeScript } from "../operate/scripts/upgrade-scripts.ts";
import { milvusc } from "../support/command-line.ts";
import { isThere, run, withOracle } from "./support.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const external =
  'external etcd "etcd.infra:2379"; external kafka "kafka.infra:9092"; external s3 "s3.infra:443" { bucket abc; credentials secret s }';
const kubernetes = ["k8s", "helm", "operator"];
const all = ["compose", ...kubernetes];

const plans = [
  ["standalone < milvus 2.5.27; storage rocksmq >", "--to 3.0.6", all],
  ["distributed < milvus 2.5.27; storage pulsar >", "--to 2.6.27", all],
  [`distributed < milvus 2.6.22; ${external} >`, "--to 2.6.27", all],
  ["distributed < milvus 2.6.22; querynode x2..8 { cpu 1 } >", "--to 2.6.27", kubernetes],
  ["distributed < milvus 2.6.22; mixcoord x2 >", "--to 2.6.27 --rolling", kubernetes],
  [`distributed < milvus 2.6.22; mixcoord x2; ${backup} >`, "--to 2.6.27 --rolling", kubernetes],
].flatMap(([program, options, targets]) => targets.map((target) => [target, program, options]));

function findings(script) {
  const { stdout, stderr } = run("shellcheck", ["--shell=sh", "-"], { input: script });
  return stdout + stderr;
}

withOracle(
  "shellcheck",
  () => (isThere("shellcheck") ? { oracle: undefined } : { reason: "there is no shellcheck" }),
  () => {
    test.each(plans)("%s: %s %s", async (target, program, options) => {
      const { files } = await milvusc(["build", "a.mvs", "--target", target, "--out", "my out"], {
        files: { "a.mvs": `cluster a ${program}` },
      });
      const words = `a.mvs --target ${target} ${options}`.split(" ");
      const script = await upgradeScript(files, ...words, "--out", "my out");
      expect(findings(script)).toBe("");
    });
  },
);
