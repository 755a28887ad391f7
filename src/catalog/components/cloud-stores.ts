/** Cloud object stores and S3-compatible services. milvusc connects to them but does not deploy them. */
import type { Variable } from "../../ir/schema.ts";
import type { ClusterContext, ExternalChoice, Product } from "../catalog.ts";
import { withoutProcess } from "../processes.ts";
import { cloudAt } from "../stores/clouds.ts";
import { objectKeys, storageType } from "../stores/object-stores.ts";
import { authorityPath, clientLogins, optional, unlessConfigured, variable } from "../variables.ts";
import { hasFeature, isAtLeast } from "../version.ts";

interface Address {
  readonly address: string;
  readonly account?: string;
}

function clientVariables(
  context: ClusterContext,
  provider: string,
  addressOf: (host: string) => Address,
): Variable[] {
  const { external, credentials } = context.objects;
  const [endpoint] = external?.endpoints ?? [];
  if (external === undefined || endpoint === undefined) return [];
  const { address, account } = addressOf(endpoint.host);
  const cloud = provider === "aws" ? cloudAt(endpoint.host) : undefined;
  const known = cloud && isAtLeast(context.milvusVersion, cloud.since) ? cloud.name : provider;
  return [
    // The storage type `minio` cannot connect to Azure.
    provider === "azure" ? variable("COMMON_STORAGETYPE", "remote") : storageType(context),
    ...(provider === "aws"
      ? unlessConfigured(context, "MINIO_CLOUD_PROVIDER", known)
      : [variable("MINIO_CLOUD_PROVIDER", provider)]),
    variable("MINIO_ADDRESS", `${address}:${endpoint.port}`),
    variable("MINIO_PORT", String(endpoint.port)),
    variable("MINIO_USE_SSL", String(external.tls)),
    ...(provider === "azure" ? [] : authority(context, external)),
    // Without a region, Milvus' C++ client signs for us-east-1 (milvus-io/milvus#34608).
    ...(external.region === undefined
      ? unlessConfigured(context, "MINIO_REGION", cloud?.region)
      : [variable("MINIO_REGION", external.region)]),
    ...(cloud?.needsVirtualHost ? unlessConfigured(context, "MINIO_USE_VIRTUAL_HOST", "true") : []),
    ...optional("MINIO_BUCKET_NAME", external.bucket),
    ...optional("MINIO_ROOT_PATH", external.rootPath),
    // Without keys, the cloud authenticates the process by the identity of its machine or pod.
    variable("MINIO_USE_IAM", String(credentials === undefined)),
    ...optional(clientLogins.objects.user, credentials?.user ?? account),
    ...optional(clientLogins.objects.password, credentials?.password),
  ];
}

/**
 * The key for the CA of an object store. While it has any value, Milvus' C++ client, which moves segments and indexes,
 * accepts every certificate (milvus-io/milvus internal/core/src/storage/ChunkManager.cpp; milvus-io/milvus-storage
 * cpp/src/filesystem/s3/s3_client.cpp @2.6). Azure has another client, which does not read the key.
 */
export const authorityKey = "minio.ssl.tlsCACert";

/**
 * Returns whether the object store's private CA is mounted over the image's bundle of CAs. That is the only place
 * from which the C++ client takes a CA and still verifies (zilliztech/milvus-operator pkg/controllers/storage_tls.go).
 * Go programs also read the single files beside it, so they keep trusting the public CAs.
 */
export function replacesSystemBundle(store: ExternalChoice | undefined): boolean {
  return store?.kind === "s3" && store.authority !== undefined && !store.isUnverified;
}

/**
 * Empties the placeholder `/path/to/public.crt`, so that the C++ client verifies against the CAs of the image. It finds
 * them: 3.0 verifies by default, and so did 2.3 before it had the key, with the libcurl 7.86.0 that Milvus keeps up to
 * 2.6 (internal/core/conanfile.py).
 */
function authority(
  context: ClusterContext,
  { tls, kind, isUnverified }: ExternalChoice,
): Variable[] {
  const name = "MINIO_SSL_TLS_CA_CERT";
  if (isUnverified) return [variable(name, authorityPath(kind))];
  const hasPlaceholder = hasFeature(context.milvusVersion, "placeholderAuthority");
  return tls && hasPlaceholder ? unlessConfigured(context, name, "") : [];
}

/** `provider` is the value of `minio.cloudProvider`. */
function cloudStore(
  provider: "aws" | "gcp" | "azure",
  own: Pick<Product, "name" | "summary" | "source"> & Partial<Product>,
  addressOf = (address: string): Address => ({ address }),
): Product {
  return {
    ...withoutProcess,
    kind: "objects",
    supports: () => true,
    clientVariables: (context) => clientVariables(context, provider, addressOf),
    external: { settings: ["bucket", "region", "credentials"] },
    externalOnly: true,
    managedKeys: [
      ...objectKeys,
      "minio.bucketName",
      // Several clouds speak S3, and a private host name does not say which.
      ...(provider === "aws" ? [] : ["minio.cloudProvider"]),
      "minio.useIAM",
      "minio.useSSL",
    ],
    ...own,
  };
}

export const s3 = cloudStore("aws", {
  name: "s3",
  summary: "Amazon S3 or a compatible object store",
  source: "milvus-io/milvus configs/milvus.yaml (minio.cloudProvider: aws)",
  external: { settings: ["bucket", "region", "credentials"], tls: ["ca", "verify"] },
  addressKey: "minio.address",
});

export const gcs = cloudStore("gcp", {
  name: "gcs",
  summary: "Google Cloud Storage",
  // Uses the provider `gcp`, because `gcpnative` (2.4.1) accepts only a JSON key, not access keys or an identity.
  source: "milvus-io/milvus configs/milvus.yaml (minio.cloudProvider: gcp)",
  addressKey: "minio.address",
});

/**
 * Splits an Azure host name of the form `ACCOUNT.blob.ADDRESS`. Milvus takes the account as its access key and adds the
 * prefix to the address itself.
 */
export function withoutAccount(host: string): Address {
  const [, account, address] = /^([^.]+)\.blob\.(.+)$/.exec(host) ?? [];
  return account === undefined || address === undefined ? { address: host } : { address, account };
}

export const azure = cloudStore(
  "azure",
  {
    name: "azure",
    summary: "Azure Blob Storage",
    source: "milvus-io/milvus 4feb3fa7c6 (#26398), pkg/objectstorage/util.go",
    supports: ({ version }) => hasFeature(version, "azure"),
  },
  withoutAccount,
);
