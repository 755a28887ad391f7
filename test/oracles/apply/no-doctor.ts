/** No Milvus runs in these tests, so the doctor that ends each `apply` is left out. Import this first. */
import { vi } from "vitest";

vi.mock("../../../src/cli/doctor/observe.ts", () => ({ observe: () => undefined }));
vi.mock("../../../src/operate/doctor/analyse.ts", async (original) => ({
  ...(await original()),
  analyse: () => ({
    status: "running",
    containers: [],
    checks: [],
    diagnostics: [],
    notLookedAt: [],
  }),
}));
