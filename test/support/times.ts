/** A reporter that appends each test file's seconds to the file that MILVUSC_TIMES names, for .ci/run. */
import { appendFileSync } from "node:fs";
import { relative } from "node:path";

// biome-ignore lint/style/noDefaultExport: Vitest requires it
export default class Times {
  onTestModuleEnd(module): void {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = ((collectDuration + duration) / 1000).toFixed(1);
    appendFileSync(process.env.MILVUSC_TIMES, `${seconds}\t${relative(".", module.moduleId)}\n`);
  }
}
