/** The facts about the Milvus chart that no script can derive from its folder. */

/** milvusc neither writes nor checks the values of these subcharts. */
export const skippedSubcharts: readonly string[] = ["kube-prometheus-stack", "mysql", "tei"];

/** The helpers of this subchart of Bitnami read the values of the chart that calls them. */
export const libraryChart = "common";

/** These helpers of Bitnami take a whole map, but read only the keys that values.yaml gives it. */
export const selectiveHelpers = /"common\.(?:images|storage|warnings)\./;

/**
 * Charts that the script has not read, with their Milvus. Each differs from the chart before it only in Milvus' tag
 * (zilliztech/milvus-helm charts/milvus). A chart that the table has wins over its entry here.
 */
export const retaggedCharts: Readonly<Record<string, string>> = {
  "5.0.20": "2.6.16",
  "5.0.21": "2.6.17",
  "5.0.22": "2.6.18",
};

/**
 * The charts whose keys are rendered one by one, which takes half a minute each. Other charts use the next of
 * these.
 */
export const chartsWithKeyEffects: readonly string[] = ["4.1.36", "4.2.58", "5.0.19"];
