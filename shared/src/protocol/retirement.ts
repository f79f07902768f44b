/**
 * An owner's signed list of the replicas that have left a space (docs/protocol.md section
 * 5.1). A relay stops counting their logs, and deletes their registers. Each command replaces the
 * previous list.
 *
 *     version 5 ‖ suite ‖ space 16 ‖ list(scope u8 ‖ list(name 16) ‖ list(replica 16)) ‖ signature 64
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  bytesOfId,
  idBytes,
  registerName,
  type RegisterName,
  replicaId,
  type ReplicaId,
  spaceTag,
  type SpaceTag,
} from "../id/id.ts";
import { limits } from "./limits.ts";
import { isAddressed } from "../log/addressed.ts";
import { signatureBytes } from "../log/entry.ts";
import type { StoredRegister } from "../log/store.ts";
import { readSuiteId, type SuiteId } from "../log/suite.ts";

export const retirementVersion = 5;
export const retirementLabel = "skein/retirement/1";

const groupsMax = 64;
const namesMax = 128;
const scopes = ["named", "other broadcast", "all other"] as const;

/** Replicas that lose the same registers. */
export interface RetiredGroup {
  /** Which registers go, relative to `names`. A broadcast register is one that is not addressed. */
  readonly scope: (typeof scopes)[number];
  readonly names: readonly RegisterName[];
  readonly replicas: readonly ReplicaId[];
}

interface RetirementStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  readonly groups: readonly RetiredGroup[];
}

export interface Retirement extends RetirementStatement {
  readonly signature: Uint8Array;
}

export function isInScope({ scope, names }: RetiredGroup, name: RegisterName): boolean {
  if (scope === "named") return names.includes(name);
  return !names.includes(name) && (scope === "all other" || !isAddressed({ name }));
}

export class RetiredReplicas {
  readonly groups: readonly RetiredGroup[];
  readonly #groupOf = new Map<ReplicaId, RetiredGroup>();

  constructor(groups: readonly RetiredGroup[]) {
    this.groups = groups;
    for (const group of groups) for (const each of group.replicas) this.#groupOf.set(each, group);
  }

  get size(): number {
    return this.#groupOf.size;
  }

  has(replica: ReplicaId): boolean {
    return this.#groupOf.has(replica);
  }

  covers({ replica, name }: Pick<StoredRegister, "replica" | "name">): boolean {
    const group = this.#groupOf.get(replica);
    return group !== undefined && isInScope(group, name);
  }

  without(replicas: ReadonlySet<ReplicaId>): RetiredReplicas {
    return new RetiredReplicas(
      this.groups.map((group) => ({
        ...group,
        replicas: group.replicas.filter((each) => !replicas.has(each)),
      })),
    );
  }
}

export const encodeRetiredGroups = (groups: readonly RetiredGroup[]): Uint8Array<ArrayBuffer> =>
  new Writer()
    .list(groups, (to, { scope, names, replicas }) =>
      to
        .u8(scopes.indexOf(scope))
        .list(names, (row, name) => row.raw(bytesOfId(name)))
        .list(replicas, (row, replica) => row.raw(bytesOfId(replica))),
    )
    .finish();

export function readRetiredGroups(reader: Reader): readonly RetiredGroup[] {
  const groups = reader.list(groupsMax, (from): RetiredGroup => {
    const scope = scopes[from.u8()];
    if (scope === undefined) throw new Malformed("a group's scope is unknown");
    return {
      scope,
      names: from.list(namesMax, (row) => registerName(row.raw(idBytes.register))),
      replicas: from.list(limits.logsEverMax, (row) => replicaId(row.raw(idBytes.replica))),
    };
  });
  const all = groups.flatMap(({ replicas }) => replicas);
  if (new Set(all).size < all.length) throw new Malformed("a replica is listed twice");
  return groups;
}

export const retirementStatement = (statement: RetirementStatement): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(retirementVersion)
    .u8(statement.suite)
    .raw(bytesOfId(statement.space))
    .raw(encodeRetiredGroups(statement.groups))
    .finish();

export const encodeRetirement = (command: Retirement): Uint8Array<ArrayBuffer> =>
  new Writer().raw(retirementStatement(command)).fixed(command.signature, signatureBytes).finish();

/** Checks only the format. */
export const parseRetirement = (bytes: Uint8Array): Retirement | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== retirementVersion) throw new Malformed(`order version ${version}`, "version");
    return {
      suite: readSuiteId(reader),
      space: spaceTag(reader.raw(idBytes.space)),
      groups: readRetiredGroups(reader),
      signature: reader.raw(signatureBytes),
    };
  });
