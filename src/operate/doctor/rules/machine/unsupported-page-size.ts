import { logged } from "../../evidence/evidence.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { milvusOf } from "../../system.ts";
import { imageLine } from "./queries.ts";

export const unsupportedPageSize = defineSystemRule({
  code: "unsupported-page-size",
  severity: "error",
  effect: "replaces",
  summary: "the kernel's memory pages are larger than Milvus' allocator allows",
  symptoms: ["Milvus exits at once on an arm64 host"],
  why: "The allocator in Milvus' image is built for one page size, and aborts on a kernel with a larger one.",
  help: "Boot a kernel with pages of 4 KiB. `getconf PAGESIZE` must print 4096.",
  source: "milvus-io/milvus#43516, milvus-io/milvus#30387",
  messages: {
    ended: message`${"who"} cannot run with the page size of this kernel`,
    large: message`the kernel has pages of ${"size"} KiB, with which many Milvus images do not start`,
  },
  check(system, report) {
    const found = logged(system, "unsupported-page-size");
    const { pageSize = 0 } = system.machine ?? {};
    if (found.length > 0) report("ended", findingOf(found, system));
    else if (pageSize > 4096 && !milvusOf(system).some(({ state }) => state === "running"))
      report("large", {
        at: imageLine(system),
        seen: [`the page size is ${pageSize} bytes`],
        severity: "warning",
        params: { size: pageSize / 1024 },
      });
  },
});
