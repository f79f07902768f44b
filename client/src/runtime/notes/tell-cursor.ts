/** Sends the user's cursor in a note to other tabs and devices. */
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { cursorAddresses, cursorReaders } from "./cursor-readers.ts";
import type { LiveNoteOptions } from "./note.ts";
import type { DevicePresence } from "@skein/shared/presence/presence.ts";
import { sharesLocation } from "../../engine/peers/location-privacy.ts";
import type { Space } from "../../engine/space.ts";

/** A generous limit: a name and two positions take a few hundred bytes. */
const cursorBytesMax = 8_192;

export function cursorLink(
  space: Space,
  document: DocumentId,
): Pick<LiveNoteOptions, "onCursor" | "watchReaders" | "isConnected"> {
  const { core, link } = space;
  const presence = (): readonly DevicePresence[] =>
    link.status.get().spaces.get(core.tag)?.presence ?? [];
  return {
    onCursor: (update) => tellCursor(space, presence(), document, update),
    isConnected() {
      // The status follows the switch only after a pause in typing.
      if (space.engine.networkSettings.offline.get()) return false;
      const { network, peers } = link.status.get().spaces.get(core.tag) ?? {};
      return network?.kind === "connected" || (peers?.direct.length ?? 0) > 0;
    },
    watchReaders(onNewReader) {
      let known: ReadonlySet<ReplicaId> = new Set();
      return link.status.subscribe(() => {
        const readers = cursorReaders(document, presence());
        const isNew = [...readers].some((replica) => !known.has(replica));
        known = readers;
        if (isNew) onNewReader();
      });
    },
  };
}

/** @param update a y-protocols awareness update. */
function tellCursor(
  { core, link }: Space,
  presence: readonly DevicePresence[],
  document: DocumentId,
  update: Uint8Array,
): void {
  const { device, tag: space, replica: from, nonce } = core;
  device.tabs.post({ kind: "awareness", space, document, from, nonce, update });
  if (update.length > cursorBytesMax || !sharesLocation(core)) return;
  const plain = encodeEphemeralContent({ kind: "awareness", document, update });
  for (const to of cursorAddresses(cursorReaders(document, presence), presence)) {
    core
      .encryptEphemeral(plain, to)
      .then((encrypted) => link.wish({ kind: "whisper", space, sealed: encrypted }), device.onBug);
  }
}
