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
