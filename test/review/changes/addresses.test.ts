/** `diff` reports each address at which clients lose Milvus, also if the address itself stays. */
import { expect, test } from "vitest";
import { diff } from "../../../src/index.ts";
import { compose, resource, values } from "../repository/support.ts";

/** `«old|new»` marks what is changed. */
async function lostAddresses(text: string): Promise<string[]> {
  const [before, after] = ["$1", "$2"].map((side) => [
    { name: "a.yaml", text: text.replace(/«([^|»]*)\|(.*?)»/g, side) },
  ]);
  const { differences } = await diff(before, after);
  return differences[0].changes
    .filter(({ code }) => code === "moved-address")
    .map(({ message }) => message.replace("Milvus will no longer be reachable ", ""));
}

const withField = (service, field) => compose.replace(`  ${service}:\n`, `$&    ${field}\n`);
const withClientPort = (text) => text.replace("{ETCD_", "{PROXY_PORT: «19530|19531», ETCD_");
const client = 'environment: {MILVUS_URI: "http://db:19530"}';

const manifests = ({
  selector = "milvus",
  target = "19530",
  backend = "milvus",
}) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: milvus, namespace: a}
spec:
  selector: {matchLabels: {app: milvus}}
  template:
    metadata: {labels: {app: milvus}}
    spec:
      containers: [{name: milvus, image: "milvusdb/milvus:v2.6.27", args: [milvus, run, standalone]}]
---
apiVersion: v1
kind: Service
metadata: {name: milvus, namespace: a}
spec: {selector: {app: ${selector}}, ports: [{port: 19530, targetPort: ${target}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: milvus, namespace: a}
spec:
  rules: [{host: db.example.com, http: {paths: [{path: /, backend: {service: {name: ${backend}, port: {number: 19530}}}}]}}]
`;
const [service, ingress] = [
  'through port 19530 of Service "milvus"',
  "through the Ingress host db.example.com",
];

test.each([
  [
    "a host port goes to the metrics",
    withField("milvus", "ports: [«19530:19530|19530:9091, 9530:19530»]"),
    ["on host port 19530"],
  ],
  [
    "Milvus listens on another port",
    withClientPort(withField("milvus", "ports: [19530:19530]")),
    ["on host port 19530"],
  ],
  [
    "the mapping follows it",
    withClientPort(withField("milvus", "ports: [19530:«19530|19531»]")),
    [],
  ],
  ["MinIO's console is closed", withField("minio", "ports: [«9001:9001|»]"), []],
  [
    "the name that an application dials goes",
    withField("milvus", "container_name: «db|vectors»").replace("depends_on: [milvus]", client),
    ['"app" will no longer reach Milvus at the address that it uses'],
  ],
  [
    "the application follows it",
    withField("milvus", "container_name: «db|vectors»").replace(
      "depends_on: [milvus]",
      client.replace("db", "«db|vectors»"),
    ),
    [],
  ],
  ["a Service selects other pods", manifests({ selector: "«milvus|other»" }), [service, ingress]],
  ["a Service gets another target", manifests({ target: "«19530|9091»" }), [service, ingress]],
  ["an Ingress gets another backend", manifests({ backend: "«milvus|other»" }), [ingress]],
  ["a Service is repaired", manifests({ target: "«9091|19530»" }), []],
  [
    "the chart's Ingress is turned off",
    `${values}ingress: {enabled: «true|false», rules: [{host: db.example.com}]}\n`,
    [ingress],
  ],
  [
    "the chart's Milvus listens on another port",
    `${values}extraConfigFiles: {user.yaml: "proxy: {port: «19530|19531»}"}\n`,
    ["through port 19530 of its Service"],
  ],
  [
    "the operator's Ingress gets another host",
    resource.replace("components: {", "$&standalone: {ingress: {hosts: [«db|new».example.com]}}, "),
    [ingress],
  ],
])("%s", async (_, text, lost) => {
  expect(await lostAddresses(text)).toEqual(lost);
});
