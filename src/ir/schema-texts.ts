/** IR types (see schema.ts) for templates and settings files, whose placeholders each target fills in. */
import * as z from "zod/mini";

export const Name = z.string().check(z.minLength(1));
export const Scalar = z.union([z.string(), z.number(), z.boolean()]);

/** The host name, the short name or the number of the current member. Numbers start at `offset`. */
const Self = z.strictObject({
  kind: z.literal("self"),
  what: z.enum(["host", "name", "number"]),
  offset: z.int(),
});

/**
 * A part of an argument or variable that depends on where the component runs. A target fills it in, and does not need
 * to know its purpose.
 *
 * - `host`: the host name of a whole component, shared by its members
 * - `each`: `text` repeated for each member of a component; `self` in it refers to that member
 * - `ellipsis`: host names of all members in MinIO's notation, such as `minio-{0...3}`
 * - `secret`: the value of a key of a secret
 * - `environment`: a variable that the user sets where the target runs
 */
export const TemplatePart = z.discriminatedUnion("kind", [
  Self,
  z.strictObject({ kind: z.literal("host"), component: Name }),
  z.strictObject({
    kind: z.literal("each"),
    component: Name,
    text: z.array(z.union([z.string(), Self])),
    separator: z.string(),
  }),
  z.strictObject({ kind: z.literal("ellipsis"), component: Name }),
  z.strictObject({ kind: z.literal("secret"), secret: Name, key: Name }),
  z.strictObject({
    kind: z.literal("environment"),
    variable: Name,
    default: z.optional(z.string()),
  }),
]);

/** A string, or a list of strings and parts. Strings reach the process unchanged, so targets must escape them. */
export const Template = z.union([z.string(), z.array(z.union([z.string(), TemplatePart]))]);

/** The content of a settings file. `{ template }` marks a string with placeholders. */
export type Data =
  | z.infer<typeof Scalar>
  | { template: z.infer<typeof Template> }
  | Data[]
  | { [key: string]: Data };
export const Data: z.ZodMiniType<Data> = z.lazy(() =>
  z.union([
    Scalar,
    z.strictObject({ template: Template }),
    z.array(Data),
    z.record(z.string(), Data),
  ]),
);

/** A settings file, mounted read-only. Files whose name ends with `.json` are JSON, all others YAML. */
export const SettingsFile = z.strictObject({
  path: Name,
  /** `rules` and `board` are placeholders for the alert rules and the dashboard in `Deployment.monitoring`. */
  content: z.union([z.enum(["rules", "board"]), z.record(z.string(), Data)]),
});

export type TemplatePart = z.infer<typeof TemplatePart>;
export type Template = z.infer<typeof Template>;
export type Scalar = z.infer<typeof Scalar>;
export type SettingsFile = z.infer<typeof SettingsFile>;
