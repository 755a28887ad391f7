/** What a user does after the first build for Kubernetes. The commands are those in the header of the main file. */
import { pathWord } from "../../text/shell.ts";
import type { Artifact } from "../artifact.ts";
import type { Written } from "../target.ts";

/** A line with one of these labels, and the indented lines below it. */
const stepLines = /^(?:Needs |(?:Once|Before|Start|Also|Then):).*(?:\n {2}.*)*/gm;

export function kubernetesSteps(
  emit: () => readonly Artifact[],
  { folder, isFirst }: Written,
): readonly string[] {
  const [main] = isFirst ? emit() : [];
  if (main === undefined) return [];
  const header = main.header.join("\n");
  const required = header.match(/(?<=^Required: )(?:Secret|ConfigMap) \S+/gm) ?? [];
  return [
    ...(folder === "." ? [] : [`First:  cd ${pathWord(folder)}`]),
    ...(header.match(stepLines) ?? []).flatMap((step) => step.split("\n")),
    ...(required.length === 0
      ? []
      : [`Create: ${required.join(", ")}. The commands are at the top of ${main.path}.`]),
    ...main.header.filter((line) => line.startsWith("Look:")),
  ];
}
