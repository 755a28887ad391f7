import { upstreams } from "../../../catalog/images.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { dockerHub, redirected, splitRegistry, withRegistry } from "../../../ir/registry.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { imageSetting } from "../versions/image-changes.ts";

const mirror = 'registry "registry.example.com/mirror"';

export const unmirroredImage = defineRule({
  code: "unmirrored-image",
  severity: "warning",
  summary: "the cluster has a `registry`, but an `image` is pulled from a different one",
  why:
    "`registry` doesn't apply to images that you set with `image`. A host that can " +
    "only reach your registry won't be able to pull this one.",
  help: "Copy the image to your registry, and point `image` at the copy.",
  source: "the language: milvusc explain offline",
  messages: { elsewhere: message`image "${"image"}" isn't pulled from your registry` },
  examples: {
    wrong: `${mirror}; storage etcd { image "quay.io/coreos/etcd:v3.5.35" }`,
    right: `${mirror}; storage etcd { version 3.5.35 }`,
  },
  check({ deployment, written, report }) {
    const checkImage = (image: string, product: string, at: IrPath): void => {
      if (written(at) === undefined || !isFromElsewhere(image, deployment)) return;

      const copy = redirected(image, deployment);
      const setting = imageSetting(product, copy, deployment);
      report("elsewhere", {
        at,
        params: { image },
        help: `Copy the image to ${copy}, and use \`${setting}\` instead of this \`image\`.`,
        fixes: [write(setting)],
      });
    };

    for (const { name, product, image } of deployment.components)
      checkImage(image, product, ["components", name, "image"]);
    checkImage(deployment.balancerImage, "haproxy", ["balancerImage"]);
  },
  yaml: {
    via: "never",
    reason: "It checks the `registry` statement, which only cluster files have.",
  },
});

/** Whether a `registry` replaces the image's registry. Any path on a private host of the user's counts as theirs. */
function isFromElsewhere(image: string, deployment: Deployment): boolean {
  if (redirected(image, deployment) === image) return false;

  return !deployment.registries.some(({ registry }) => {
    const [host = dockerHub] = splitRegistry(`${registry}/`);
    const prefix = upstreams.includes(host) ? withRegistry(`${registry}/`) : `${host}/`;
    return withRegistry(image).startsWith(prefix);
  });
}
