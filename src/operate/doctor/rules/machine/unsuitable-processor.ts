import { listed } from "../../../../base/text/lists.ts";
import { get } from "../../../../compiler/read/node.ts";
import { describe, loggedByUnready, namesOf, stateOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isServing, isUnwell, type Member, nameOf } from "../../system.ts";
import { imageLine } from "./queries.ts";

export const unsuitableProcessor = defineSystemRule({
  code: "unsuitable-processor",
  severity: "error",
  effect: "replaces",
  summary: "an image is built for another processor, or needs instructions that this one lacks",
  symptoms: ["exit code 132, often with an empty log"],
  why: "Milvus needs SSE4.2 or AVX, and some of its builds need AVX2. A virtual machine may hide them.",
  help:
    "Give the virtual machine the processor type of its host, or use another host. On ARM, remove `platform: " +
    "linux/amd64`. For MinIO on an old processor, use a tag that ends in -cpuv1.",
  source: "milvus-io/milvus#27552, milvus-io/milvus#29217",
  messages: {
    ended: message`${"who"} cannot run on this processor`,
    foreign: message`the image of ${"who"} is built ${"built"}${"machine"}`,
    lacking: message`the processor lacks ${"instructions"}`,
  },
  check(system, report) {
    const { architecture, instructions } = system.machine ?? {};
    const has = instructions
      ? [`of SSE4.2, AVX and AVX2, the processor has ${listed(instructions) || "none"}`]
      : [];
    const found = loggedByUnready(system, "unsuitable-processor");
    const ended = system.members.filter((one) => one.exitCode === 132 && isUnwell(one));
    const all = [...ended, ...found.map(({ member }) => member)];
    const isOther = (one: Member): boolean =>
      architecture !== undefined && (one.architecture ?? architecture) !== architecture;
    const foreign =
      all.find(isOther) ??
      found.find(({ signature }) => signature.text === "exec format error")?.member;
    if (foreign !== undefined) {
      const built = isOther(foreign) ? `for ${foreign.architecture}` : "for another processor";
      report("foreign", {
        at: serviceSpanOf(foreign, get(foreign.workload?.node, "platform") ? "platform" : "image"),
        seen: [stateOf(foreign, system), ...describe(found, system)],
        why: "A program runs only on the kind of processor that it was built for, and emulators lack instructions.",
        help:
          `Pull ${foreign.image} for ${architecture ? `linux/${architecture}` : "this host"}, ` +
          `and remove any \`platform\` that names another.`,
        params: {
          who: nameOf(foreign),
          built,
          machine: architecture ? `, and the host is ${architecture}` : "",
        },
      });
    } else if (all.length > 0) {
      const seen = [
        ...ended.slice(0, 1).map((one) => stateOf(one, system)),
        ...describe(found, system),
        ...has,
      ];
      report("ended", { at: serviceSpanOf(all[0], "image"), seen, params: { who: namesOf(all) } });
    } else if (
      architecture === "amd64" &&
      instructions?.includes("avx2") === false &&
      !isServing(system)
    ) {
      const isHopeless = instructions.length === 0;
      report("lacking", {
        at: imageLine(system),
        seen: has,
        severity: isHopeless ? "error" : "warning",
        params: { instructions: isHopeless ? "SSE4.2 and AVX" : "AVX2" },
      });
    }
  },
});
