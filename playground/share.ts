/** The button that copies a link. A text only goes into a link when the visitor asks for one. */
import { find, inline } from "./elements.ts";
import { encodeLink, type Shared } from "./link.ts";
import { isLinkable, isPastedYaml } from "./text-kind.ts";

const button = find<HTMLButtonElement>("#link");
const note = find("#caution");

let link = "";
let caution: string | undefined;

/** Prepares the link before the click, because Safari only lets a page copy at the moment of the click. */
export async function prepareLink(content: Shared, hasSecret: boolean): Promise<void> {
  link = new URL(await encodeLink(content), location.href).href;
  caution = findCaution(content.text, hasSecret);
  button.disabled = false;
}

/** Disables the button until there is a link to the new text. */
export function dropLink(): void {
  button.disabled = true;
  button.textContent = "Copy link";
  note.hidden = true;
}

/** Returns the link. If the text may contain a password, the first call shows a caution and returns undefined. */
export function requestLink(): string | undefined {
  if (caution === undefined || !note.hidden) return link;

  note.replaceChildren(...inline(`${caution} Anyone who has the link can read the whole text.`));
  note.hidden = false;
  button.textContent = "Copy link anyway";
  return undefined;
}

function findCaution(text: string, hasSecret: boolean): string | undefined {
  if (isPastedYaml(text)) return "Pasted YAML may contain passwords.";
  if (hasSecret)
    return "This text seems to contain a password, which you can replace with `env NAME` or `secret NAME`.";
  return isLinkable(text)
    ? undefined
    : "This text isn't a cluster file, or it includes YAML that may contain passwords.";
}
