/** Object stores that milvusc does not deploy, and the `external s3` statement that reaches each of them. */

interface OtherStore {
  /** What people write after `storage` or `external`. */
  readonly names: readonly string[];
  /** The usual address, with capitals for what differs. */
  readonly address: string;
  readonly region?: string;
  /** A sentence on what else the user must do. */
  readonly caveat?: string;
}

/** Woodpecker then uses locks in etcd. Milvus has this key since 2.6.8. */
export const conditionWriteKey = "woodpecker.logstore.fencePolicy.conditionWrite";

/** The default of `s3_region` in Garage's configuration. Garage refuses requests for another region. */
export const garageRegion = "garage";

const otherStores: readonly OtherStore[] = [
  {
    names: ["garage"],
    address: "HOST:3900",
    region: garageRegion,
    caveat:
      "Garage ignores conditional writes, so to use it with Woodpecker, you need Milvus 2.6.8 or later and " +
      `\`config { ${conditionWriteKey} disable }\`.`,
  },
  { names: ["ceph", "rgw", "radosgw", "ceph-rgw", "rook", "rook-ceph"], address: "HOST:7480" },
  {
    names: ["r2", "cloudflare", "cloudflare-r2"],
    address: "ACCOUNT.r2.cloudflarestorage.com:443",
    region: "auto",
  },
  { names: ["aws", "aws-s3"], address: "s3.REGION.amazonaws.com:443", region: "REGION" },
  { names: ["b2", "backblaze"], address: "s3.REGION.backblazeb2.com:443", region: "REGION" },
  { names: ["wasabi"], address: "s3.REGION.wasabisys.com:443", region: "REGION" },
  { names: ["oss", "aliyun"], address: "oss-REGION.aliyuncs.com:443", region: "REGION" },
  { names: ["cos", "tencent"], address: "cos.REGION.myqcloud.com:443", region: "REGION" },
  { names: ["obs", "huawei"], address: "obs.REGION.myhuaweicloud.com:443", region: "REGION" },
];

function externalLine({ address, region }: OtherStore): string {
  const settings = [
    "bucket BUCKET",
    ...(region ? [`region "${region}"`] : []),
    "credentials secret s3",
  ];
  return `\`external s3 "${address}" { ${settings.join("; ")} }\``;
}

/** How to use an object store that is not in the catalogue. Undefined if `name` is not known as one. */
export function helpForOtherStore(name: string): string | undefined {
  const store = otherStores.find(({ names }) => names.includes(name.toLowerCase()));
  if (store === undefined) return undefined;
  const caveat = store.caveat === undefined ? "" : ` ${store.caveat}`;
  return `Use ${externalLine(store)}.${caveat} See \`milvusc explain object-stores\`.`;
}
