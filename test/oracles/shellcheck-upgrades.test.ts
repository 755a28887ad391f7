/** ShellCheck reads each block of the plans of `milvusc upgrade`, and the scripts that they run. */
import { expect, test } from "vitest";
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

function findings(script, ...options) {
  const { stdout, stderr } = run("shellcheck", ["--shell=sh", ...options, "-"], { input: script });
  return stdout + stderr;
}

/** Pasted commands can have no comments for ShellCheck, so what they do on purpose is listed here. */
function findingsInBlock(block) {
  // These two print an option or nothing. In quotes, nothing would be an empty argument.
  const options = /\$\((?:helm get metadata|command ls) [^|]*\|\s[^\n]*p'\)/g;
  // SC2043: a list may have one item. SC2143: a platform's `find` need not end in grep.
  return findings(block.replace(options, ""), "--exclude=SC2043,SC2143");
}

withOracle(
  "shellcheck",
  () => (isThere("shellcheck") ? { oracle: undefined } : { reason: "there is no shellcheck" }),
  () => {
    test.each(plans)("%s: %s %s", async (target, program, options) => {
      const { files } = await milvusc(["build", "a.mvs", "--target", target, "--out", "my out"], {
        files: { "a.mvs": `cluster a ${program}` },
      });
      const words = `upgrade a.mvs --format markdown --target ${target} ${options}`.split(" ");
      const { output, errors } = await milvusc([...words, "--out", "my out"], { files });
      const blocks = [...output.matchAll(/^```sh\n(.*?)^```/gms)].map(([, block]) => block);
      expect(blocks.length, errors).toBeGreaterThan(5);
      expect(blocks.map(findingsInBlock).join("")).toBe("");
    });

    test.each(["compose", "k8s"])("the script for %s", async (target) => {
      const { files } = await milvusc(["upgrade", "--target", target, "--script", "upgrade.sh"]);
      expect(files["upgrade.sh"]).toContain(target === "k8s" ? "step_restore" : "roll_back");
      expect(findings(files["upgrade.sh"])).toBe("");
    });
  },
);
