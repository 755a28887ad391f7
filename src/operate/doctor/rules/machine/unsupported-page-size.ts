import { milvusOf } from "../../../cluster/system.ts";
import { logged } from "../../evidence/evidence.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { imageLine } from "./queries.ts";

export const unsupportedPageSize = defineSystemRule({
  code: "unsupported-page-size",
  severity: "error",
  effect: "replaces",
  summary: "the kernel's page size is larger than the Milvus memory allocator supports",
  symptoms: ["Milvus exits immediately on an arm64 host"],
  why:
    "The memory allocator in the Milvus image is built for one page size, and aborts if the kernel uses larger " +
    "pages.",
  help: "Boot a kernel that uses 4 KiB pages. To check, run `getconf PAGESIZE`, which should print 4096.",
  source: "milvus-io/milvus#43516, milvus-io/milvus#30387",
  messages: {
    ended: message`${"who"} can't run with this kernel's memory page size`,
    large: message`the kernel uses ${"size"} KiB memory pages, which prevents many Milvus images from starting`,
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
