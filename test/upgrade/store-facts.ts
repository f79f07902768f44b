/** What a relay stores that no export shows. The generator records it through the release's own store. */
import type { PushStore } from "@skein/server/store/push-store.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface StoreFacts {
  readonly space: SpaceTag;
  readonly subscriber: string;
  readonly subscription: string | undefined;
  readonly pushKeys: string;
  /** The body hashes of erased entries. */
  readonly erased: readonly string[];
  /** The owner's pending order to prune. */
  readonly order: string | undefined;
  /** Missing before 0.5.0. */
  readonly scheduled?: readonly { readonly dueMs: number; readonly data: string }[] | undefined;
}

/** It leases the scheduled push, which is the only way to read one. */
export async function readStoreFacts(
  store: RelayStore & { readonly push: PushStore },
  { space, subscriber }: Pick<StoreFacts, "space" | "subscriber">,
): Promise<StoreFacts> {
  const erased: string[] = [];
  for (const { replica, from } of await store.heads(space)) {
    const batch = await store.read(space, replica, from, 1e6);
    for (const { body } of batch?.entries ?? [])
      if (body.kind === "erased") erased.push(toHex(body.hash));
  }
  const command = await store.command(space);
  const dueMs = await store.push.scheduled?.nextDueMs();
  const scheduled =
    dueMs === undefined
      ? undefined
      : (await store.push.scheduled?.lease(dueMs, dueMs + 1, 10))?.map(({ data }) => ({
          dueMs,
          data,
        }));
  return {
    space,
    subscriber,
    subscription: await store.push.get(space, subscriber),
    pushKeys: await store.push.keys("missing"),
    erased: erased.toSorted(),
    order: command && toHex(command.bytes),
    scheduled,
  };
}
