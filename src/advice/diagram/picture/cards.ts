/** Makes the cards of each tier. layout.ts places them later, because their positions depend on their widths. */

import { compareText } from "../../../base/text/lists.ts";
import { addressText } from "../../../ir/queries.ts";
import type { Component } from "../../../ir/schema.ts";
import { cellOf, type Subject, summaryOf } from "./cells.ts";
import { column, fitted, fontSizes, row, type Shape, type Tone, textShape } from "./shapes.ts";
import type { Store, Tiers } from "./tiers.ts";

export interface Card {
  /** The names of the components, jobs or external services on this card. */
  readonly names: readonly string[];
  readonly leastWidth: number;
  readonly isExternal: boolean;
  readonly at: (x: number, y: number, width: number) => Shape;
}

export interface Cards {
  readonly access: readonly Card[];
  readonly consoles: readonly Card[];
  /** All coordinators share one card. */
  readonly coordinators: readonly Card[];
  readonly workers: readonly Card[];
  readonly stores: readonly Card[];
}

export const cardHeight = 60;
const margin = 18;
const gap = 24;
/** The distance from a card's left edge to the centre of its start-order badge. Vertical lines align with it. */
export const firstLane = margin + 16;

export function cardsOf(subject: Subject, tiers: Tiers): Cards {
  const { access, consoles, coordinators, workers, stores, inside } = tiers;
  const remarks = inside.length === 0 ? [] : [`with ${inside.join(", ")}`];
  const [coordinator] = coordinators;
  const summary = coordinator && coordinators.length === 1 ? [summaryOf(coordinator)] : [];
  return {
    access: access.map((one) => roleCard(subject, [one], "top", [summaryOf(one), ...remarks])),
    consoles: consoles.map((one) => roleCard(subject, [one], "top", [])),
    coordinators: coordinator ? [roleCard(subject, coordinators, "role", summary)] : [],
    workers: workers.map((one) => roleCard(subject, [one], "role", [])),
    stores: stores.map((store) =>
      store.isExternal ? externalCard(subject, store) : storeCard(subject, store),
    ),
  };
}

function roleCard(
  subject: Subject,
  components: readonly Component[],
  tier: "top" | "role",
  remarks: readonly string[],
): Card {
  const names = components.map(({ name }) => name);
  const tone = tier === "top" ? "access" : "milvus";
  const cells = names.map((name) => cellOf(subject, name, { tier, tone }));
  return cardOf(names, cells, { tone, remarks });
}

function storeCard(subject: Subject, { kind: tone, name, purposes, members }: Store): Card {
  const isAlone = members.length === 1;
  const stage = (member: string) => subject.stages.get(member) ?? 0;
  // Sort in reverse start order. The last process to start depends on the others and is the one Milvus connects to.
  const sorted = [...members].sort((a, b) => stage(b) - stage(a) || compareText(a, b));
  const cells = sorted.map((member) => {
    const label = isAlone ? member : member.replace(`${name}-`, "");
    return cellOf(subject, member, { tier: "store", tone, label });
  });
  const title = textShape(name, { size: fontSizes.name, tone, bold: true });
  return cardOf(members, isAlone ? cells : [title, ...cells], { tone, remarks: purposes });
}

function externalCard({ deployment }: Subject, { kind: tone, purposes, members }: Store): Card {
  const cells = deployment.externals
    .filter(({ name }) => members.includes(name))
    .map(({ name, addresses }): Shape => {
      const all = addresses.map(addressText);
      const more = all.length === 1 ? "" : ` and ${all.length - 1} more`;
      const first = fitted(all[0] as string, 300, fontSizes.small);
      const title = textShape(name, { size: fontSizes.name, tone: "ink", bold: true });
      return {
        ...column(1, [title, textShape(first + more)]),
        component: name,
        title: `${name}, an external service: ${all.join(", ")}`,
      };
    });
  return cardOf(members, cells, { tone, remarks: purposes, isExternal: true });
}

interface CardStyle {
  readonly tone: Tone;
  /** Texts at the right edge of the card. */
  readonly remarks: readonly string[];
  readonly isExternal?: boolean;
}

function cardOf(
  names: readonly string[],
  cells: readonly Shape[],
  { tone, remarks, isExternal = false }: CardStyle,
): Card {
  const content = row(gap, cells);
  const notes = column(
    2,
    remarks.map((remark) => textShape(remark, { align: "end" })),
    "end",
  );
  const middle = ({ height }: Shape) => (cardHeight - height) / 2;
  // If the card shows a single component, make the whole card its hover and click target.
  const [only] = cells.length === 1 ? cells : [];
  const meaning = only && { component: only.component, title: only.title };
  const inner = only ? { ...only, component: undefined, x: 0, y: 0 } : content;
  return {
    names,
    isExternal,
    leastWidth: 2 * margin + content.width + (remarks.length === 0 ? 0 : gap + notes.width),
    at: (x, y, width) => ({
      ...meaning,
      look: isExternal ? "external" : "card",
      tone,
      ...{ x, y, width, height: cardHeight },
      shapes: [
        { ...inner, x: margin, y: middle(content) },
        { ...notes, x: width - margin - notes.width, y: middle(notes) },
      ],
    }),
  };
}
