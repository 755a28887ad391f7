/** Values for the secrets that a program names. `apply` refuses a certificate that is none. */
import { run } from "../support.ts";

let certificateFiles: Record<string, string> | undefined;

function createCertificate(): Record<string, string> {
  const words =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=milvus -keyout -";
  const [key, certificate] = run("openssl", words.split(" ")).stdout.split(/(?=-----BEGIN CERT)/);
  return { "tls.key": key, "tls.crt": certificate, "ca.crt": certificate };
}

export function valueFor(key: string): string {
  certificateFiles ??= createCertificate();
  return certificateFiles[key] ?? "made-up-value";
}
