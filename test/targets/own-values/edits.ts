/** Edits of programs, and what they change in the output. */

import { uniqueBy } from "../../../src/base/text/lists.ts";
import { plain } from "../../../src/compiler/artifact.ts";
import { leavesIn } from "../../../targets/shared/own-values/leaves.ts";
import { compileWith, isAccepted, isSupported } from "../../generator/compiled.ts";
import { after, before } from "../vocabulary/forms.ts";
import { files } from "../vocabulary/samples.ts";
import { samples } from "../vocabulary/words.ts";

/** Statements that imply more than they name. */
const implying = [
  "storage kafka«(3)»",
  "storage kafka(«3|5»)",
  "storage pulsar«(3)»",
  "storage minio«(4)»",
  "storage «rocksmq|woodpecker»",
  "storage «rocksmq|pulsar»",
  "storage «minio|local»",
  "storage kafka { «memory 8Gi..» }",
  "storage etcd { «memory ..8Gi» }",
  'storage etcd { «variables { ETCD_QUOTA_BACKEND_BYTES "8589934592" }» }',
  'storage kafka { «variables { KAFKA_NUM_PARTITIONS "2" }» }',
  'storage pulsar(3) { «variables { maxMessageSize "5242880" }» }',
  'external s3 "«a|b».example.com:443" { bucket data }',
  'external s3 "s3.«eu-west-1|eu-north-1».amazonaws.com:443" { bucket data }',
  'external pulsar "q:«6650|6660»"',
  'external kafka "k:«9092|9093»"',
  "«config { minio.bucketName other; minio.region north }»",
  "«tls server { certificate secret t }»",
  "«expose client off»",
  "«expose client 127.0.0.1:19531»",
  "authorization off; target k8s { «service load-balancer» }",
  'authorization off; target k8s { «ingress "g.example.com"» }',
  'storage kafka; «registry "r.example.com"»',
].map((text) => ({ path: text, text: `cluster p standalone < milvus 2.6.27; ${text} >` }));

const whole = [
  "distributed < milvus 2.6.27; mixcoord «x2» >",
  "distributed < milvus 2.5.27; mixcoord «x2» >",
  "standalone < milvus «2.5.27|2.6.27»; storage rocksmq; attu >",
  "standalone < milvus «2.6.27|3.0.6» >",
  "standalone < milvus 2.3.22; «config { log.level warn }» >",
].map((text) => ({ path: text, text: `cluster p ${text}` }));

export function editsFor(target) {
  const isOwn = (path) => / (?:values|set|defaults|omit|passwords)$/.test(path);
  // The other roles share the code of these.
  const isTried = ({ subject = "" }) =>
    !/^(?:proxy|datanode|streamingnode|rootcoord|indexnode|milvus|backup)|-hot$/.test(subject);
  const words = uniqueBy(
    samples.filter(isTried).toReversed(),
    ({ path, subject }) => `${path} ${subject}`,
  );
  return [...words, ...implying, ...whole]
    .filter(({ path, subject }) => subject || !/^target \w+ \w/.test(path) || path.includes(target))
    .filter(({ path }) => !isOwn(path))
    .map((sample) => ({ ...sample, sides: [before(sample.text), after(sample.text)] }));
}

export function withChartDefaults(text, target) {
  const block = `target ${target} {`;
  return text.includes(block)
    ? text.replace(block, `${block} defaults chart;`)
    : text.replace(/;? *>$/, `; ${block} defaults chart } >`);
}

const compiled = new Map();

/** Undefined if the program has an error. */
export function resolvedFor(text, target) {
  if (!compiled.has(text)) compiled.set(text, compileWith(files, text));
  const checked = compiled.get(text);
  const resolved = checked.resolved.at(-1);
  return isAccepted(checked) && isSupported(target, resolved) ? resolved : undefined;
}

/** Each value of the main file, each further object, and the patches. */
function entriesOf(resolved, target) {
  const [main, ...others] = target.emit(resolved);
  const objects = others.flatMap(({ documents = [] }) => documents.map(plain));
  const entries = [
    ...leavesIn(main.documents[0]).map(({ path, value }) => [path.join("."), value]),
    ...objects.map((one) => [`${one.kind} ${one.metadata?.name}`, one]),
    ["patches", main.header.filter((line) => line.startsWith("milvusc:patch"))],
    ["place", main.header.filter((line) => line.startsWith("milvusc:place"))],
  ];
  return new Map(entries.map(([key, value]) => [key, JSON.stringify(value)]));
}

/** Undefined if a side has an error. */
export function changedKeys(sides, target) {
  const resolved = sides.map((text) => resolvedFor(text, target));
  if (resolved.includes(undefined)) return undefined;
  const [old, now] = resolved.map((one) => entriesOf(one, target));
  const keys = [...new Set([...old.keys(), ...now.keys()])];
  return keys.filter((key) => old.get(key) !== now.get(key));
}
