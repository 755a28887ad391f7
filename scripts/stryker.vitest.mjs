/**
 * Vitest configuration for mutation testing. It includes only per-rule tests, because a test that runs all rules would
 * be repeated for every mutant.
 */
export const config = {
  test: {
    include: [
      "test/advice/rules/{alone,suggested,rendered,silent}.test.ts",
      "test/compiler/passes/conditions/*.test.ts",
    ],
    isolate: false,
    testTimeout: 60_000,
  },
};
// biome-ignore lint/style/noDefaultExport: the test runner needs one
export default config;
