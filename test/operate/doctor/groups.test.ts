/** Milvus answers its health check although a resource group has no node. */
import { expect, test } from "vitest";
import { groupsWithoutNodes } from "../../../src/operate/doctor/evidence/groups.ts";

const coordinator = {
  component: "mixcoord",
  variables: { QUERYCOORD_CLUSTERLEVELLOADRESOURCEGROUPS: "hot,cold" },
};
const node = (group?: string) => ({
  component: "querynode",
  variables: group ? { MILVUS_SERVER_LABEL_RESOURCE_GROUP: group } : {},
});

test.each([
  [["hot", "cold"], []],
  [["hot"], ["cold"]],
  [["hot", undefined], []],
])("query nodes in %j", (groups, missing) => {
  expect(groupsWithoutNodes([coordinator, ...groups.map(node)], undefined)).toEqual(missing);
});
