/** What to enter as the user and the password of a store, in the words of that store. */

interface LoginHints {
  readonly user: string;
  readonly password: string;
}

const cloudHints: Readonly<Record<string, LoginHints>> = {
  azure: {
    user: "the name of the Azure storage account",
    password: "the access key of the Azure storage account",
  },
  gcs: {
    user: "the access ID of an HMAC key for Google Cloud Storage",
    password: "the secret of that HMAC key",
  },
  s3: { user: "the access key ID for S3", password: "the secret access key for S3" },
};

export function loginHints(product: string): LoginHints {
  const plain = { user: `the user name for ${product}`, password: `the password for ${product}` };
  return cloudHints[product] ?? plain;
}
