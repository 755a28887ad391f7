/** The Kubernetes objects of a program, as the decisions of `apply` get them. */
import { parseAllDocuments } from "yaml";
import { build } from "../../../../src/index.ts";

export const ownerOf = (target = "k8s") => ({
  target,
  namespace: "shop",
  instance: "shop",
  fullName: "shop-milvus",
});

export async function emit(
  statements = "",
  { target = "k8s", mode = "standalone", name = "shop", block = "" } = {},
) {
  const text = `cluster ${name} ${mode} < milvus 2.6.27\n${statements}\ntarget ${target} { namespace shop; ${block} } >`;
  const { outputs, diagnostics } = await build([{ name: "cluster.mvs", text }], {
    targets: [target],
  });
  if (outputs.length === 0) throw new Error(diagnostics.map(({ message }) => message).join("\n"));

  return outputs[0].files
    .filter(({ path }) => path.endsWith(".yaml"))
    .flatMap((file) => parseAllDocuments(file.text).map((document) => document.toJS()))
    .filter(
      ({ kind }) => kind !== undefined && !["Kustomization", "Namespace", "Milvus"].includes(kind),
    );
}

export const withMetadata = (object, metadata) => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});

/** As a release without marks has emitted it. */
export const unmarked = (object) => withMetadata(object, { annotations: {} });

export const find = (objects, title) =>
  objects.find(({ kind, metadata }) => `${kind} ${metadata.name}` === title);
