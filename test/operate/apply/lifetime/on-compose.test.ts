import { testLifetime } from "./in-memory.ts";
import { Project } from "./project.ts";

testLifetime("compose", 20, () => new Project(), [
  "apply --upgrade copy: done",
  "apply --rollback: done",
  "apply --move: done",
  "refusal foreign-project",
  "command name the service",
  'remedy "name the project": works',
]);
