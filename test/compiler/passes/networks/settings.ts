/** Which addresses a Milvus role dials with given settings. Read from Milvus' source, and not from milvusc's catalogue. */

export interface Address {
  readonly host: string;
  readonly port: number;
  /** A word in the image of the container that it must lead to, if the cluster deploys one. */
  readonly product?: string;
  /** A word of the warning that may excuse it, if only Milvus learns the address. */
  readonly topic?: string;
}

type Settings = Map<string, string>;

/** Milvus ignores case, dots and underscores in keys. Later sources win. */
export function settingsOf(...sources: readonly unknown[]): Settings {
  const settings: Settings = new Map();
  const add = (key: string, value: unknown): void => {
    if (value instanceof Object && !Array.isArray(value))
      for (const [name, inner] of Object.entries(value)) add(key + name, inner);
    else if (value !== null && value !== undefined)
      settings.set(key.toLowerCase().replace(/^milvus_conf_|[._]/g, ""), String(value));
  };
  for (const source of sources) add("", source);
  return settings;
}

function addressesIn(text: string | undefined, usualPort: number, product?: string): Address[] {
  return (text ? text.split(",") : []).map((entry) => {
    const [, scheme, host = "", port] = /^(?:([\w+]+):\/\/)?([^:/]+)(?::(\d+))?/.exec(entry) ?? [];
    return {
      host,
      port: Number(port ?? (scheme === "http" ? 80 : usualPort)),
      ...(product && { product }),
    };
  });
}

function queueAddresses(settings: Settings): Address[] {
  if (settings.get("mqtype") === "pulsar")
    return addressesIn(
      settings.get("pulsaraddress"),
      Number(settings.get("pulsarport") ?? 6650),
      "pulsar",
    );
  if (settings.get("mqtype") !== "kafka") return [];

  const brokers = addressesIn(settings.get("kafkabrokerlist"), 9092, "kafka");
  const others = brokers
    .filter(({ host }) => /^[\d.]+$/.test(host))
    .map(({ host, port }) => ({ host: host.replace(/\d+$/, "200"), port, topic: "brokers" }));
  return [...brokers, ...others];
}

function providerAddresses(settings: Settings): Address[] {
  return [...settings].flatMap(([key, value]): Address[] => {
    if (/^function.*url$/.test(key)) return addressesIn(value, 443);
    if (/^milvus.*(?:apikey|applicationcredentials)$/.test(key))
      return [{ host: "api.example.com", port: 443 }];
    if (/^credential.*apikey$/.test(key))
      return [{ host: "api.example.com", port: 443, topic: "provider" }];
    return /^function.*teienable$/.test(key)
      ? [{ host: "tei.models.svc", port: 8080, topic: "TEI" }]
      : [];
  });
}

export function callsFunctions(role: string): boolean {
  return ["standalone", "proxy", "datanode"].includes(role);
}

/** For Milvus 2.6. */
export function dialledBy(role: string, settings: Settings): readonly Address[] {
  const objectPort = Number(settings.get("minioport") ?? 9000);
  return [
    ...addressesIn(settings.get("etcdendpoints"), 2379, "etcd"),
    ...(role === "proxy" ? [] : addressesIn(settings.get("minioaddress"), objectPort, "minio")),
    ...(["standalone", "mixcoord", "streamingnode"].includes(role) ? queueAddresses(settings) : []),
    ...(callsFunctions(role) ? providerAddresses(settings) : []),
    ...addressesIn(settings.get("traceotlpendpoint"), 443),
  ];
}

export function needsLogin(settings: Settings): boolean {
  return settings.get("commonsecurityauthorizationenabled") === "true";
}

export function roleIn(words: string): string | undefined {
  const role =
    /\brun\s+(standalone|proxy|mixcoord|mixture|querynode|datanode|streamingnode)\b/.exec(
      words,
    )?.[1];
  return role === "mixture" ? "mixcoord" : role;
}

export function isStore(image: string): boolean {
  return /etcd|minio|kafka|pulsar|zookeeper/.test(image);
}
