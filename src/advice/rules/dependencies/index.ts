export { duplicateExternalAddress } from "./duplicate-external-address.ts";
export { loopbackExternal } from "./loopback-external.ts";
export { missingClientCertificate } from "./missing-client-certificate.ts";
export { multiplePulsarAddresses } from "./multiple-pulsar-addresses.ts";
export { tlsPortMismatch } from "./tls-port-mismatch.ts";
export { unusedObjectAddress } from "./unused-object-address.ts";
