/** Plans each product of the catalogue for tests, and prints templates as readable texts. */
import type {
  ClusterContext,
  Plan,
  PlannedComponent,
  Product,
  SelectedDependency,
  Sizes,
} from "../../src/catalog/catalog.ts";
import type { Mode } from "../../src/catalog/lines.ts";
import { products } from "../../src/catalog/products.ts";
import { lineOf, lines } from "../../src/catalog/version.ts";
import type { Template, TemplatePart, Variable } from "../../src/ir/schema.ts";

export const modes: readonly Mode[] = ["standalone", "distributed"];

export function productNamed(name: string): Product {
  const product = products.find((one) => one.name === name);
  if (product === undefined) throw new Error(`no product ${name}`);
  return product;
}

interface Choice {
  readonly name: string;
  readonly more?: Partial<SelectedDependency>;
}

export function settingWith(
  version: string,
  mode: Mode,
  choice: { metadata?: Choice; objects?: Choice; queue?: Choice } = {},
): ClusterContext {
  const line = lineOf(version);
  if (line === undefined) throw new Error(`no line for ${version}`);
  const selected = ({ name, more }: Choice): SelectedDependency => {
    const product = productNamed(name);
    return { product, count: product.inside ? 0 : 1, ...more };
  };
  return {
    cluster: "demo",
    mode,
    milvusVersion: version,
    line,
    metadata: selected(choice.metadata ?? { name: "etcd" }),
    objects: selected(choice.objects ?? { name: "minio" }),
    queue: selected(choice.queue ?? { name: "kafka" }),
    config: new Map(),
    authorization: false,
    tls: "off",
    backup: {
      schedule: "0 2 * * *",
      store: { kind: "s3", endpoints: [{ host: "s3.example.com", port: 443 }], tls: true },
      names: { bucket: "a-bucket", objectPrefix: "files" },
      values: new Map(),
    },
  };
}

export function defaultsOf(product: Product, count: number): Sizes {
  const { source, ...sizes } = product.defaultSizes(count);
  if (source === "") throw new Error(`sizes of ${product.name} have no source`);
  return { ...sizes, isDiskOff: false };
}

export interface Case {
  readonly title: string;
  readonly product: Product;
  readonly context: ClusterContext;
  readonly count: number;
}

/** Each deployable product for each minor version, mode and supported number of members. */
export const cases: readonly Case[] = products
  .filter(({ members }) => members.most > 0)
  .flatMap((product) =>
    lines.flatMap(({ newest }) =>
      modes.flatMap((mode) =>
        [1, 2, 3, 4, 5]
          .filter((count) => count >= product.members.least && count <= product.members.most)
          .filter((count) => product.supports({ version: newest, mode, count }))
          .map((count) => {
            const kind = product.kind === "console" ? "queue" : product.kind;
            const own = { name: product.name, more: { count } };
            const context = settingWith(
              newest,
              mode,
              product.kind === "console" ? {} : { [kind]: own },
            );
            const title = `${product.name}(${count}) for ${newest} ${mode}`;
            return { title, product, context, count };
          }),
      ),
    ),
  );

export function planOf({ product, context, count }: Case, more: Partial<Sizes> = {}): Plan {
  return product.plan(context, count, { ...defaultsOf(product, count), ...more });
}

export function pieces(text: Template): readonly Exclude<Template, string>[number][] {
  return typeof text === "string" ? [text] : text;
}

export function textsOf(component: Pick<PlannedComponent, "variables" | "command">): Template[] {
  return [...(component.command ?? []), ...component.variables.map(({ value }) => value)];
}

/** A text with hosts shown as `<name>`. */
export function shown(text: Template): string {
  return pieces(text)
    .map((piece) => (typeof piece === "string" ? piece : shownPart(piece)))
    .join("");
}

function shownPart(part: TemplatePart): string {
  switch (part.kind) {
    case "self":
      return `<own ${part.what}${part.offset === 0 ? "" : `+${part.offset}`}>`;
    case "host":
      return `<${part.component}>`;
    case "ellipsis":
      return `<all ${part.component}>`;
    case "each":
      return `<each ${part.component}: ${shown(part.text)}>`;
    case "secret":
      return `<secret ${part.secret}>`;
    case "environment":
      return `\${${part.variable}}`;
  }
}

export function shownVariables(variables: readonly Variable[]): Record<string, string> {
  return Object.fromEntries(variables.map(({ name, value }) => [name, shown(value)]));
}

export function componentOf(plan: Plan, name: string): PlannedComponent {
  const component = plan.components.find((one) => one.name === name);
  if (component === undefined) throw new Error(`no component ${name}`);
  return component;
}

export function planned(
  name: string,
  version: string,
  count: number,
  more: Partial<Sizes> = {},
): Plan {
  const product = productNamed(name);
  const kind = product.kind === "console" ? "queue" : product.kind;
  const context = settingWith(version, "distributed", {
    ...(product.kind === "console" ? {} : { [kind]: { name, more: { count } } }),
  });
  return planOf({ title: name, product, context, count }, more);
}

/** Other components of the deployment that a product may refer to. */
export const others = ["minio", "standalone", "proxy", "prometheus", "alerts", "backups"];
