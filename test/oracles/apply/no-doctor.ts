/** No Milvus runs in these tests, so the doctor that ends each `apply` is left out. Import this first. */
import { vi } from "vitest";

vi.mock("../../../src/operate/apply/flow/doctor.ts", () => {
  const diagnose = async () => ({
    status: "running",
    containers: [],
    checks: [],
    diagnostics: [],
    notLookedAt: [],
  });
  return { createDoctor: () => ({ diagnose, diagnoseBefore: diagnose }) };
});
