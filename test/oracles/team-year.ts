/** What a team does to the program of environments.md in a year. Each row has a name, the text to find, and its replacement. */

const start = (cluster) => new RegExp(`cluster ${cluster} .*<\\n`);

const environment = (name, parent, body) =>
  `\ncluster ${name} distributed extends ${parent} <\n  ${body}\n  target k8s { out "deploy/${name}"; namespace ${name} }\n>\n`;

/** In order. Each is committed. */
export const goodEdits = [
  ["staging", /$/, environment("staging", "base", "environment test")],
  ["scale", "querynode {", "querynode x6 {"],
  ["a shared key", "config { ", "config { log.level warn; "],
  ["a fourth environment", /$/, environment("eu", "prod", "external s3 { bucket vectors-eu }")],
  ["a private port", "expose client 127", "expose client env MILVUS_PORT 127"],
  ["a mirror", start("base"), '$&  registry "registry.example.com/mirror"\n'],
  ["an upgrade of staging", start("staging"), "$&  milvus 3.0.6\n"],
  ["an upgrade of all", /milvus 2\S+(.*?) {2}milvus 3\.0\.6\n/s, "milvus 3.0.6$1"],
];

/** Each also has what the hook must print. */
export const mistakes = [
  ["a misspelt key", "maxFieldNum", "maxFeildNum", /invalid-config.*"proxy.maxFeildNum"/],
  ["another bucket", "bucket vectors;", "bucket other;", /prod.*data at risk/],
  ["a root path", start("prod"), "$&  root-path shop\n", /prod.*data at risk/],
  ["three members of etcd", start("dev"), "$&  storage etcd(3)\n", /dev.*data at risk/],
  ["more members in production", "etcd(3)", "etcd(5)", /prod.*data at risk/],
  [
    "a port clash",
    start("dev"),
    "$&  attu\n  expose attu 127.0.0.1:19530\n",
    /duplicate-host-port/,
  ],
  ["a renamed project", "project shop", "project store", /dev.*data at risk/],
  ["a renamed environment", /staging/g, "stage", /data at risk/],
];
