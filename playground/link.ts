/** Keeps the program and the target in the part of the address behind `#`, which browsers never send to a server. */

export interface Shared {
  readonly text: string;
  readonly target: string;
  /** The selected cluster, if the text has several. */
  readonly cluster?: string | undefined;
  /** The options of an import, by name. */
  readonly facts?: Readonly<Record<string, string>> | undefined;
}

export async function encodeLink({ text, target, cluster, facts }: Shared): Promise<string> {
  const bytes = await converted(text, new CompressionStream("deflate-raw"));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const program = base64.replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  return `#${new URLSearchParams({ target, ...(cluster && { cluster }), ...facts, program })}`;
}

/** Returns what the address shares: undefined if it is no link to a program, and "damaged" if a part of it is lost. */
export async function decodeLink(hash: string): Promise<Shared | "damaged" | undefined> {
  const found = new URLSearchParams(hash.slice(1));
  const program = found.get("program");
  if (!program) return found.has("target") || program === "" ? "damaged" : undefined;

  try {
    const base64 = atob(program.replace(/-/g, "+").replace(/_/g, "/"));
    const bytes = Uint8Array.from(base64, (character) => character.charCodeAt(0));
    const text = await converted(bytes, new DecompressionStream("deflate-raw"));
    const { target = "", cluster, program: _, ...others } = Object.fromEntries(found);
    const facts = Object.keys(others).length > 0 ? others : undefined;
    return { text: new TextDecoder().decode(text), target, cluster, facts };
  } catch {
    return "damaged";
  }
}

async function converted(
  content: string | Uint8Array<ArrayBuffer>,
  by: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const stream = new Blob([content]).stream().pipeThrough(by);
  return new Uint8Array(await new Response(stream).arrayBuffer());
}
