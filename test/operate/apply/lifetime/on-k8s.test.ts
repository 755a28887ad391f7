import { testLifetime } from "./in-memory.ts";
import { Namespace } from "./namespace.ts";

testLifetime("k8s", 8, () => new Namespace("k8s"), ["command evict", "destroy: done"]);
