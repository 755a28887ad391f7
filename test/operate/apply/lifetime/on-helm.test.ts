import { testLifetime } from "./in-memory.ts";
import { Namespace } from "./namespace.ts";

testLifetime("helm", 8, () => new Namespace("helm"), ["command evict", "destroy: done"]);
