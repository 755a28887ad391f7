/** The statements for Milvus roles, and for resource groups of them. */
import { common, mount, sizes } from "./component-settings.ts";
import { entry } from "./entry.ts";

const nodeSettings = {
  ...sizes,
  gpu: entry(
    "GPUs for each replica, as a count or a list of device IDs",
    "devices DEVICES:text… | COUNT:positive",
    {
      list: "values",
      details: ["With Helm, if one role has `gpu`, all roles use Milvus's GPU image."],
    },
  ),
  ...common,
  mount,
};

/**
 * The statement for each Milvus role, such as `querynode x2 { memory 8Gi }`. src/catalog/milvus/roles.ts lists
 * the roles.
 */
export const roleStatement = entry(
  "a Milvus role and its number of replicas, or a range such as `x2..8` for autoscaling",
  "| REPLICAS:replicas",
  {
    default: "one of each role that the Milvus version needs",
    example: "querynode x2 { memory 16Gi }",
    child: "merges",
    keyword: "role",
    settings: {
      ...nodeSettings,
      copies: entry(
        "only for `querynode`: number of in-memory replicas of each collection. Each one needs its own nodes " +
          "and memory",
        "off | COUNT:copies",
        {
          default: "the number that the client requests, or else one",
          example: "querynode x3 { copies 2 }",
        },
      ),
    },
  },
);

const groupRole = (summary: string) =>
  entry(summary, "| REPLICAS:replicas", {
    child: "merges",
    settings: nodeSettings,
  });

export const groupStatement = entry(
  "a resource group, which is a separately sized set of nodes that clients can load collections into",
  "NAME:name off | NAME:name",
  {
    example: "querynode x2; group hot { querynode x4 { memory 64Gi } }",
    keyBy: ["name"],
    child: "merges",
    settings: {
      querynode: groupRole("the query nodes of the group, which are named `querynode-NAME`"),
      streamingnode: groupRole(
        "the streaming nodes of the group, which are named `streamingnode-NAME`",
      ),
      default: entry(
        "if a client doesn't specify a resource group, Milvus loads one in-memory replica into this group",
        "| off",
        {
          default:
            "the query nodes that aren't in any group, or else the group with the most memory",
        },
      ),
    },
  },
);
