import { upstreams } from "../../catalog/images.ts";
import type { IrPath } from "../../model/origins.ts";
import { dockerHub, redirected, splitRegistry, withRegistry } from "../../model/registry.ts";
import type { Deployment } from "../../model/schema.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { imageSetting } from "../versions/image-changes.ts";

const mirror = 'registry "registry.example.com/mirror"';

export const unmirroredImage = defineRule({
  code: "unmirrored-image",
  severity: "warning",
  summary: "the cluster has a `registry`, but an `image` comes from elsewhere",
  why: "`registry` does not change an image that you name. A host that reaches only your registry cannot pull it.",
  help: "Copy the image to your registry, and name that copy.",
  source: "the language: milvusc explain offline",
  messages: { elsewhere: message`image "${"image"}" does not come from your registry` },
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
        help: `Copy it to ${copy}, and write \`${setting}\` in place of this \`image\`.`,
        fixes: [write(setting)],
      });
    };

    for (const { name, product, image } of deployment.components)
      checkImage(image, product, ["components", name, "image"]);
    checkImage(deployment.balancerImage, "haproxy", ["balancerImage"]);
  },
  yaml: { via: "never", reason: "It is about the statement `registry`." },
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
