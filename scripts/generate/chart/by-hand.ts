/** The facts about the Milvus chart that no script can derive from its folder. */

/** milvusc neither writes nor checks the values of these subcharts. */
export const skippedSubcharts: readonly string[] = ["kube-prometheus-stack", "mysql", "tei"];

/** The helpers of this subchart of Bitnami read the values of the chart that calls them. */
export const libraryChart = "common";

/** These helpers of Bitnami take a whole map, but read only the keys that values.yaml gives it. */
export const selectiveHelpers = /"common\.(?:images|storage|warnings)\./;

/** These helpers are given whole sections, such as `.Values.proxy`, and only read the listed keys of each. */
export const keysOfHelpers: Readonly<Record<string, readonly string[]>> = {
  "milvus.deploymentScheduling": [
    "nodeSelector",
    "affinity",
    "tolerations",
    "topologySpreadConstraints",
  ],
};

/**
 * The charts whose keys are rendered one by one, which takes half a minute each. Other charts use the next of
 * these.
 */
export const chartsWithKeyEffects: readonly string[] = ["4.1.36", "4.2.58", "5.0.19", "5.0.38"];
