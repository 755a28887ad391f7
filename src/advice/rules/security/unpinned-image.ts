import { releaseOf } from "../../../catalog/images.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isStore } from "../versions/image-changes.ts";

const moving = ["latest", "stable", "edge", "nightly", "dev", "main", "master", "release"];

export const pinRunning =
  "Use the tag of one release. If the container is already running, use the version that it logs at startup, " +
  "so that you don't upgrade it by accident.";

export const unpinnedImage = defineRule({
  code: "unpinned-image",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "an image has no tag, or a floating tag such as `latest`",
  why: "Each pull may get a different release.",
  help: "Use a release tag, or remove `image` to let milvusc choose a suitable one.",
  source: "zilliztech/milvus-operator#446",
  messages: {
    none: message`image "${"image"}" has no tag`,
    floating: message`the image tag "${"tag"}" isn't pinned to a release`,
  },
  examples: {
    wrong: 'storage etcd { image "quay.io/coreos/etcd" }',
    right: 'storage etcd { image "quay.io/coreos/etcd:v3.5.25" }',
  },
  check({ deployment, report }) {
    for (const { name, product, image } of deployment.components) {
      if (image.includes("@")) continue;
      const tag = releaseOf(image);
      if (tag !== "" && !isFloating(tag)) continue;
      const at = ["components", name, "image"] as const;
      // The image that milvusc selects may be older than the one that wrote a store's disks.
      const advice = isStore(product) ? { help: pinRunning } : { fixes: [remove("`image`")] };
      if (tag === "") report("none", { at, params: { image }, ...advice });
      else report("floating", { at, params: { tag }, ...advice });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Whether a tag can move to another image: true for `nightly`, false for `nightly-20240131`. */
function isFloating(tag: string): boolean {
  const [word = ""] = tag.toLowerCase().split("-");
  return moving.includes(word) && !/\d{8}/.test(tag);
}
