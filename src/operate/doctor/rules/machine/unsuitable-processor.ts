import { listed } from "../../../../base/text/lists.ts";
import { get } from "../../../../view/node.ts";
import { isServing, isUnwell, type Member, quoteName } from "../../../cluster/system.ts";
import { describe, loggedByUnready, namesOf, stateOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { imageLine } from "./queries.ts";

export const unsuitableProcessor = defineSystemRule({
  code: "unsuitable-processor",
  severity: "error",
  effect: "replaces",
  summary:
    "an image is built for a different CPU architecture, or needs instructions that this CPU doesn't support",
  symptoms: ["exit code 132, often with an empty log"],
  why:
    "Milvus needs a CPU with SSE4.2 or AVX, and some builds need AVX2. A virtual machine may hide these " +
    "instructions.",
  help:
    "In a virtual machine, set the CPU type to that of the host. Otherwise, use another host. On ARM, remove " +
    "`platform: linux/amd64`. To run MinIO on an old CPU, use an image tag that ends in `-cpuv1`.",
  source: "milvus-io/milvus#27552, milvus-io/milvus#29217",
  messages: {
    ended: message`${"who"} can't run on this CPU`,
    foreign: message`the image for ${"who"} is built ${"built"}${"machine"}`,
    lacking: message`this CPU doesn't support ${"instructions"}`,
  },
  check(system, report) {
    const { architecture, instructions } = system.machine ?? {};
    const has = instructions
      ? [`out of SSE4.2, AVX and AVX2, this CPU supports ${listed(instructions) || "none"}`]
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
      const built = isOther(foreign)
        ? `for ${foreign.architecture}`
        : "for a different CPU architecture";
      report("foreign", {
        at: serviceSpanOf(foreign, get(foreign.workload?.node, "platform") ? "platform" : "image"),
        seen: [stateOf(foreign, system), ...describe(found, system)],
        why:
          "An image only runs on the CPU architecture that it was built for, and emulators don't support every " +
          "instruction.",
        help:
          `Pull ${foreign.image} for ${architecture ? `linux/${architecture}` : "this host"}, and remove any ` +
          "`platform` setting that specifies a different architecture.",
        params: {
          who: quoteName(foreign),
          built,
          machine: architecture ? `, but the host is ${architecture}` : "",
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
