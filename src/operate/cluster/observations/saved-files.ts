/** The files of a deployment, as observations carry them. */
import * as z from "zod/mini";

const text = z.string();

const File = z.object({ name: text, text });

export const SavedFiles = z.object({
  target: text,
  main: z.array(File),
  /** What the main files refer to, such as `.env`, by the path that they use. */
  loaded: z.record(text, File),
  /** The absolute path of their folder. */
  folder: text,
  /** The program, if the files were built from it only for this run. */
  builtFrom: z.optional(text),
  /** The arguments with which `milvusc apply` builds and installs these files, if their program is at hand. */
  applyArguments: z.optional(z.array(text)),
  /** The `environment` of that program. */
  environment: z.optional(text),
  /** What Compose was given with `--env-file`. Their content is in `loaded`, as `.env`. */
  envFiles: z.optional(z.array(text)),
  /** The project of the Compose file that includes these. `envFiles` are then the ones that it reads by itself. */
  ownerProject: z.optional(text),
  /** The path from `folder` to the file that includes these. Several paths were passed to Compose with `-f`. */
  includedBy: z.optional(z.array(text)),
});
