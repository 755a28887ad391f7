/** Writes the scripts of moves on Kubernetes with a plain `build --script`. */
import { milvusc } from "../../support/command-line.ts";

export const on = (target, settings = "", statements = "", mode = "standalone") =>
  `cluster a ${mode} < milvus 2.6.27; ${statements}; target ${target} { out "."; ${settings} } >\n`;

const all = "storage rocksmq, etcd, minio";
const several = "storage etcd(3), woodpecker, minio(4) { sync on; heal on }";
const resized = (target) => [on(target, "", all), on(target, "storage-class fast", all)];

export const kubernetesMoves = {
  "another class": resized("k8s"),
  "another class with Helm": resized("helm"),
  "another class with the operator": resized("operator"),
  "more replicas": [on("k8s"), on("k8s", "", several)],
  "more replicas with Helm": [
    on("helm"),
    on("helm", "", "storage woodpecker, minio(4) { sync on; heal on }"),
  ],
  "no change": [on("k8s"), on("k8s")],
  "from Compose": [on("compose", "", several), on("k8s", "", several)],
};

export async function edited(before, after) {
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": before } });
  return { ...files, "cluster.mvs": after };
}

export async function scriptedPlainly(before, after) {
  const old = await edited(before, after);
  return { old, ...(await milvusc(["build", "--script", "move.sh"], { files: old })) };
}
