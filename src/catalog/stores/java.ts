/** The memory that options such as `-Xmx4g` give a Java process, in bytes. An option that is not there counts as 0. */
export interface JavaSizes {
  readonly heap: number;
  /** The heap at the start. */
  readonly first: number;
  readonly direct: number;
}

/** Java's units are powers of 1024. */
const units = ["k", "m", "g", "t"];

/** If an option is repeated, Java uses the last one. */
export function javaSizes(text: string): JavaSizes {
  const options = text.split(/[\s"]/);
  const bytesOf = (name: string): number => {
    const amount = options.findLast((option) => option.startsWith(name))?.slice(name.length) ?? "0";
    const power = units.indexOf(amount.slice(-1).toLowerCase()) + 1;
    return (Number.parseInt(amount, 10) || 0) * 1024 ** power;
  };
  return {
    heap: bytesOf("-Xmx"),
    first: bytesOf("-Xms"),
    direct: bytesOf("-XX:MaxDirectMemorySize="),
  };
}

/** From zilliztech/milvus-helm charts/milvus/values.yaml. They are the same in charts 4.0 to 5.0. */
const chartOptions: readonly (readonly [path: RegExp, text: string])[] = [
  [/^pulsar\.zookeeper\.configData\.PULSAR_MEM$/, "-Xms1024m -Xmx1024m"],
  [/^pulsarv3\.zookeeper\.configData\.PULSAR_MEM$/, "-Xms256m -Xmx256m"],
  [
    /^pulsar\w*\.(?:bookkeeper|broker)\.configData\.PULSAR_MEM$/,
    "-Xms4096m -Xmx4096m -XX:MaxDirectMemorySize=8192m",
  ],
];

/** The Java options of Milvus' chart at a path of its values. `Chart.defaultOf` does not hold such long texts. */
export function longDefaultOf(...path: readonly string[]): string | undefined {
  return chartOptions.find(([pattern]) => pattern.test(path.join(".")))?.[1];
}
