/** The picture of the cluster. A click on a box, or the Enter key, selects its statement in the program. */
import { find } from "./elements.ts";
import { applyChosenTheme } from "./theme.ts";

const area = find("#picture");

/** At this scale, the smallest labels have 11 pixels. In less room, the picture scrolls instead of shrinking more. */
const leastScale = 0.85;

export function showPicture(
  svg: string | undefined,
  choose?: (component: string) => Promise<void>,
): void {
  area.classList.toggle("outdated", svg === undefined);
  if (svg === undefined) return;
  area.innerHTML = svg;
  const picture = area.querySelector("svg");
  picture?.style.setProperty("--least-width", `${picture.viewBox.baseVal.width * leastScale}px`);
  applyChosenTheme();
  if (choose === undefined) return;
  const boxes = [...area.querySelectorAll<SVGElement>("[data-component]")];
  for (const [index, box] of boxes.entries()) {
    const open = () => void choose(box.dataset.component as string);
    // The Tab key stops once in the picture, and the arrow keys go from box to box.
    box.tabIndex = index === 0 ? 0 : -1;
    box.setAttribute("role", "button");
    box.onclick = open;
    box.onkeydown = ({ key }) => {
      if (key === "Enter") open();
      const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key] ?? 0;
      boxes[index + step]?.focus();
    };
  }
}
