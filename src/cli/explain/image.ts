/** Explains a withdrawn image, by its name or by a line in which Docker or a node refuses to pull it. */
import { hasRelease } from "../../catalog/stores/store-releases.ts";
import { adviseSuccessor, findWithdrawal } from "../../catalog/stores/withdrawn-images.ts";

const refusal = /pull|denied|unauthorized|not found|manifest|resolve|no such image/i;

/** Returns undefined if the line is about no such image. Only the image is repeated: the rest may hold a secret. */
export function explainWithdrawnImage(line: string): string | undefined {
  const words = line.match(/\w[\w./:@-]*\w/g) ?? [];
  if (words.length > 1 && !refusal.test(line)) return undefined;

  const image = words.find(findWithdrawal);
  if (image === undefined) return undefined;

  return [
    `${image} was withdrawn: ${findWithdrawal(image)?.because}.`,
    "",
    ...(hasRelease(image) ? [adviseSuccessor(image, 1)] : []),
    "`milvusc check` reports it as unavailable-image, and suggests an image that can read your data.",
    "To replace it in YAML files, run `milvusc check --fix-yaml`. In a cluster file, run `milvusc check --fix`.",
    "If the same release isn't available from another source, make a backup and add --unsafe-fixes.",
    "",
  ].join("\n");
}
