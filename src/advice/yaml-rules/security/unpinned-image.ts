import { currentText } from "../../../view/value.ts";
import { pinRunning, unpinnedImage } from "../../rules/security/unpinned-image.ts";
import { defineYamlCheck } from "../rule.ts";

export const unpinnedImageInYaml = defineYamlCheck(unpinnedImage, {
  via: "program",
  help: pinRunning,
  examples: {
    wrong: { etcd: "image: quay.io/coreos/etcd:latest" },
    right: {},
  },
  check({ roles: [role], version, report }) {
    // `v2.4-latest` follows the patches of a line.
    const [image, at] = [currentText(role?.image), role?.image?.at];
    const tag = /:([^:/@]+)$/.exec(image)?.[1] ?? "";
    if (at && version === undefined && /\d-latest$/.test(tag))
      report("floating", { at, params: { tag }, severity: "warning" });
  },
});
