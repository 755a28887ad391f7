/** What the host name of an S3 endpoint says about its cloud and region. */
import type { Component } from "../../ir/schema.ts";
import type { ExternalChoice } from "../catalog.ts";

export type CloudName = NonNullable<Component["cloudIdentity"]>[number];

interface Cloud {
  /** The value of `minio.cloudProvider` (milvus-io/milvus pkg/objectstorage/util.go @2.6.16). */
  readonly name: CloudName;
  /** The first group is the region. Global endpoints have none. */
  readonly host: RegExp;
  /** A release that is known to have this provider. Earlier ones reach the service as `aws`, with access keys. */
  readonly since: string;
  /** The service wants the bucket in the host name, and refuses it in the path. */
  readonly needsVirtualHost: boolean;
}

const clouds: readonly Cloud[] = [
  {
    name: "aws",
    host: /(?:^|\.)s3(?:-fips)?(?:\.dualstack)?[.-]([a-z]{2}(?:-[a-z]+)+-\d+)(?:\.vpce)?\.amazonaws\.com(?:\.cn)?$/,
    since: "2.2.0",
    needsVirtualHost: false,
  },
  {
    name: "aliyun",
    host: /(?:^|\.)oss-(?:accelerate(?:-overseas)?|([a-z\d-]+?)(?:-internal)?)\.aliyuncs\.com$/,
    since: "2.3.0",
    needsVirtualHost: true,
  },
  {
    name: "tencent",
    host: /(?:^|\.)cos(?:-internal)?\.(?:accelerate|([a-z\d-]+))\.(?:myqcloud\.com|tencentcos\.cn)$/,
    // milvus-io/milvus#30163
    since: "2.4.0",
    needsVirtualHost: true,
  },
  {
    name: "huawei",
    host: /(?:^|\.)obs\.(?:([a-z\d-]+)\.)?myhuaweicloud\.(?:com|eu)$/,
    since: "2.6.16",
    needsVirtualHost: true,
  },
];

/**
 * The first Milvus whose Woodpecker can write conditionally to a cloud that does not take `If-None-Match`, by the way
 * in which Milvus logs in. Sources: milvus-io/milvus#44592, #44879, #45144 and #48311, zilliztech/woodpecker#54.
 */
export const conditionalWrites: Readonly<
  Partial<Record<CloudName, { title: string; identity: string; keys: string }>>
> = {
  gcp: { title: "Google Cloud Storage", identity: "2.6.3", keys: "2.6.5" },
  aliyun: { title: "Alibaba OSS", identity: "2.6.5", keys: "2.6.13" },
  tencent: { title: "Tencent COS", identity: "2.6.5", keys: "2.6.5" },
};

/** Undefined for other services, such as a self-hosted one. */
export function cloudAt(
  host: string,
): (Cloud & { readonly region: string | undefined }) | undefined {
  for (const cloud of clouds) {
    const match = cloud.host.exec(host.toLowerCase());
    if (match !== null) return { ...cloud, region: match[1] };
  }
  return undefined;
}

/**
 * Endpoints that serve the buckets of a region by their names: the regular, dual-stack and FIPS ones, and those in a
 * VPC. Access points, websites and Outposts serve something else (docs.aws.amazon.com/general/latest/gr/s3.html).
 */
const amazonEndpoints = [
  /^s3(?:-fips)?(?:\.dualstack)?[.-]([a-z]{2}(?:-[a-z]+)+-\d+)\.amazonaws\.com(?:\.cn)?$/,
  /^bucket\.vpce-[a-z\d-]+\.s3(?:-fips)?\.([a-z]{2}(?:-[a-z]+)+-\d+)\.vpce\.amazonaws\.com(?:\.cn)?$/,
];

/** Undefined unless the host is one of Amazon S3's own endpoints in a region. */
export function amazonRegionAt(host: string): string | undefined {
  return amazonEndpoints.map((pattern) => pattern.exec(host)?.[1]).find(Boolean);
}

export function isAmazonHost(host = ""): boolean {
  return /\.amazonaws\.com(?:\.cn)?$/i.test(host);
}

export function isGlobalAmazon(host: string): boolean {
  return /^s3(?:-external-1|-accelerate(?:\.dualstack)?)?\.amazonaws\.com$/.test(host);
}

/** Whether the provider keeps new objects in several zones. On Azure and others, that depends on the account. */
export function spansZones(host: string): boolean {
  return (
    amazonRegionAt(host) !== undefined || isGlobalAmazon(host) || host === "storage.googleapis.com"
  );
}

/** Further services with the S3 API. */
const otherClouds = [
  /(?:^|\.)(?:storage\.googleapis|r2\.cloudflarestorage|digitaloceanspaces|backblazeb2|wasabisys)\.com$/,
  /\.(?:linodeobjects\.com|your-objectstorage\.com|cloud-object-storage\.appdomain\.cloud)$|\.compat\.objectstorage\./,
];

/** The usual host names of Ceph, NooBaa, SeaweedFS and Garage. */
const selfHostedStores =
  /^(?![^.]*minio)[^.]*\b(?:rgw|noobaa|seaweedfs|garage)\b|^s3\.openshift-storage\b/;

/** Whether the name shows that a provider runs this S3 store. */
export function isCloudHost(host: string): boolean {
  return (
    cloudAt(host) !== undefined ||
    isGlobalAmazon(host) ||
    otherClouds.some((name) => name.test(host))
  );
}

/** The API at a host whose name shows that it is no MinIO. */
export function objectApiAt(host: string): "S3" | "Azure" | undefined {
  if (/(?:^|\.)core\.(?:windows\.net|chinacloudapi\.cn|usgovcloudapi\.net)$/.test(host))
    return "Azure";
  const isS3 = isCloudHost(host) || selfHostedStores.test(host);
  return isS3 ? "S3" : undefined;
}

/** The cloud whose protocol and login an external object store has. */
export function cloudOf({
  kind,
  endpoints: [first],
}: Pick<ExternalChoice, "kind" | "endpoints">): CloudName {
  if (kind === "s3") return cloudAt(first?.host ?? "")?.name ?? "aws";
  return kind === "gcs" ? "gcp" : "azure";
}
