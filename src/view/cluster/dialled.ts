/** Which stores Milvus uses, by its configuration alone. */
import { findKey } from "../../catalog/configuration.ts";
import { dataKeysOf, nameKeys } from "../../catalog/data-names.ts";
import { hasFeature } from "../../catalog/version.ts";
import { currentText, joined, known, resolvedOf, unknown, type Value } from "../value.ts";
import type { Store } from "../view.ts";
import type { Configured } from "./settings.ts";

/** A store before it is known whether the files deploy it. Without addresses, it is inside Milvus. */
export interface Dialled extends Pick<Store, "kind" | "product" | "names" | "login"> {
  readonly addresses?: readonly Value[];
  /** Its folder on Milvus' own disk. */
  readonly folder?: Value;
  /** The settings that chose the product. */
  readonly chosenBy: readonly Value[];
}

interface Context {
  readonly version: string;
  readonly isStandalone: boolean;
  readonly configured: Configured;
  /** The value of a key, or else this default. */
  readonly read: (key: string, standard: string) => Value;
}

export function dialledStores(
  configured: Configured,
  version: string,
  isStandalone: boolean,
): readonly Dialled[] {
  const read = (key: string, standard: string) => configured.valueFor(key) ?? known(standard);
  const context = { version, isStandalone, configured, read };
  return [metadata(context), objects(context), queue(context)].map((store) => {
    const rare = Object.entries(dataKeysOf(store.kind, store.product))
      // These are folders, which the disks describe. Woodpecker in the object store does not read its own.
      .filter(([key]) => store.addresses !== undefined || !/path$/i.test(key))
      .map(([key, standard]) => [key, read(key, standard)]);
    return { ...store, names: { ...store.names, ...Object.fromEntries(rare) } };
  });
}

function nameOf({ configured }: Context, name: keyof typeof nameKeys): Value {
  const { keys, standard } = nameKeys[name];
  return keys.map(configured.valueFor).find(Boolean) ?? known(standard);
}

function metadata(context: Context): Dialled {
  const { read } = context;
  const embed = read("etcd.use.embed", "false");
  const common = {
    kind: "metadata",
    names: { prefix: trimmed(nameOf(context, "metadataPrefix")) },
    chosenBy: [embed],
  } as const;
  if (/^(?:true|t|1)$/i.test(currentText(embed)))
    return { ...common, product: "embedded-etcd", folder: read("etcd.data.dir", "default.etcd") };
  return {
    ...common,
    product: "etcd",
    addresses: addressesOf(read("etcd.endpoints", "localhost:2379"), known("2379")),
    login: loginOf(context, "etcd.auth.userName", "etcd.auth.password"),
  };
}

function objects(context: Context): Dialled {
  const { read } = context;
  const type = read("common.storageType", "remote");
  if (currentText(type) === "local")
    return {
      kind: "objects",
      product: "local",
      names: {},
      folder: localFolder(context),
      chosenBy: [type],
    };
  const provider = read("minio.cloudProvider", "aws");
  const cloud = currentText(provider);
  const { objectPrefix } = nameKeys;
  return {
    kind: "objects",
    product: cloud === "azure" ? "azure" : cloud.startsWith("gcp") ? "gcs" : "s3",
    names: {
      bucket: nameOf(context, "bucket"),
      prefix: trimmed(shipped(context, objectPrefix.keys[0], objectPrefix.standard)),
      ...(cloud === "azure" && { account: read("minio.accessKeyID", "minioadmin") }),
    },
    addresses: addressesOf(read("minio.address", "localhost"), read("minio.port", "9000")),
    login: loginOf(context, "minio.accessKeyID", "minio.secretAccessKey"),
    chosenBy: [type, provider],
  };
}

function localFolder({ read }: Context): Value {
  return read("localStorage.path", "/var/lib/milvus/data");
}

/** A key whose usual value stands in the image's milvus.yaml, and is gone if another file replaces that one. */
function shipped({ configured }: Context, key: string, standard: string): Value {
  const written = configured.valueFor(key);
  if (written !== undefined) return written;
  const base = [...configured.settings.values()].find(({ from }) => from === "base");
  return base ? unknown(`the mounted milvus.yaml doesn't set ${key}`, base.at) : known(standard);
}

function queue(context: Context): Dialled {
  const { read, version } = context;
  const type = hasFeature(version, "queueType") ? read("mq.type", "default") : known("default");
  const channels = nameOf(context, "channelPrefix");
  const rocksmq = shipped(context, "rocksmq.path", "/var/lib/milvus/rdb_data");
  const pulsar = read("pulsar.address", "localhost");
  const kafka = read("kafka.brokerList", "");
  // `default` is the first of these that has a value (milvus-io/milvus internal/util/dependency/factory.go).
  const [first = "woodpecker"] =
    Object.entries({ ...(context.isStandalone && { rocksmq }), pulsar, kafka }).find(
      ([, value]) => value.text !== "",
    ) ?? [];
  const written = resolvedOf(type) || "default";
  const product = written === "default" ? first : written;
  const common = { kind: "queue", product, names: { channels }, chosenBy: [type] } as const;
  switch (product) {
    case "rocksmq":
      return { ...common, folder: rocksmq };
    case "natsmq":
      return { ...common, folder: read("natsmq.server.storeDir", "/var/lib/milvus/nats") };
    case "pulsar":
      return { ...common, addresses: addressesOf(pulsar, read("pulsar.port", "6650")) };
    case "kafka": {
      const addresses = addressesOf(kafka.text === "" ? known("localhost") : kafka, known("9092"));
      return {
        ...common,
        addresses,
        login: loginOf(context, "kafka.saslUsername", "kafka.saslPassword"),
      };
    }
    case "woodpecker":
      return woodpecker(context, common);
    default:
      return {
        ...common,
        product: first,
        chosenBy: [unknown(`Milvus doesn't support a message queue called "${product}"`, type.at)],
      };
  }
}

function woodpecker(context: Context, store: Dialled): Dialled {
  const { read, version } = context;
  const storage = read("woodpecker.storage.type", "minio");
  const common = { ...store, chosenBy: [...store.chosenBy, storage] };
  if (currentText(storage) === "service") {
    const pools = read("woodpecker.client.quorum.quorumBufferPools", "");
    const seeds = currentText(pools)
      .split(/["[\],\s]/)
      .filter((word) => /.:\d+$/.test(word));
    return { ...common, addresses: seeds.map((seed) => known(seed, pools.at)) };
  }
  if (currentText(storage) !== "local") return common;
  const key = "woodpecker.storage.rootPath";
  const root = read(key, String(findKey(version, key)?.key.default ?? "default"));
  return {
    ...common,
    folder: root.text === "default" ? joined([localFolder(context), "/wp"]) : root,
  };
}

function loginOf(
  { configured }: Context,
  user: string,
  password: string,
): NonNullable<Store["login"]> {
  const written = (key: string) => [configured.valueFor(key)].find((value) => value?.text !== "");
  return { user: written(user), password: written(password) };
}

/** Milvus joins a prefix with what follows as a path, so a final slash makes no difference. */
function trimmed(prefix: Value): Value {
  return prefix.kind === "known"
    ? known(prefix.text.replace(/(?<=[^/])\/+$/, ""), prefix.at)
    : prefix;
}

export function splitAddresses(list: string): readonly string[] {
  return list.split(",").map((one) =>
    one
      .trim()
      .toLowerCase()
      .replace(/^[a-z+_]+:\/\/|\/$/g, ""),
  );
}

function addressesOf(list: Value, port: Value): readonly Value[] {
  const text = resolvedOf(list);
  if (text === undefined) return [list];
  const addresses = splitAddresses(text).map((address) => {
    const plain = address.replace(/\.(?=:\d+$|$)/, "");
    return /:\d+$/.test(plain) || port.text === ""
      ? known(plain, list.at)
      : { ...joined([plain, ":", port]), at: list.at };
  });
  // An address with a variable keeps its text, and has the same form as the others once it is filled in.
  return list.kind === "symbolic"
    ? addresses.map((one) => ({ ...list, resolved: resolvedOf(one) }))
    : addresses;
}
