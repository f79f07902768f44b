/**
 * Makes the devices of a mesh send delivery receipts ahead of their registers, directly or through
 * a common neighbour, as client/src/runtime does without a relay. Each member has one device.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { ReceiptSender } from "@skein/shared/device/receipt-messages.ts";
import {
  decodeWhisperContent,
  encodeWhisperContent,
} from "@skein/shared/gossip/whisper-content.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { parseWhisper } from "@skein/shared/protocol/whisper-intake.ts";
import { MessageForwarder } from "@skein/shared/sync/message-forwarder.ts";
import { openWhisper, sealWhisper } from "@skein/shared/sync/sealed-whisper.ts";
import type { MeshRoom } from "./mesh-room.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";

const personOf = (replica: ReplicaId): MemberId => replica as string as MemberId;

/** Starts sending receipts. Call it after all devices have been added. */
export function tellReceipts({ all, world }: MeshRoom): void {
  for (const member of all) {
    const { tab } = member;
    const { desk, replicaId, sealer, writer } = tab;
    if (desk === undefined) throw new Error("a device that does not lead");
    hear(tab, new MessageForwarder(world.env, replicaId));
    const post = new ReceiptSender(world.env, desk);
    const memberOf = (log: ReplicaId) => (log === replicaId ? undefined : personOf(log));
    let counter = 0;
    world.onTick(() => {
      if (!member.present) return;
      const letters = post.take(() => ({
        here: all.flatMap((other) =>
          other === member || !other.present
            ? []
            : [{ replica: other.tab.replicaId, incarnation: 1 }],
        ),
        memberOf,
        me: personOf(replicaId),
      }));
      for (const { to, parts } of letters) {
        const plain = encodeWhisperContent({ kind: "receipts", parts });
        const draft = { to, nonce: writer.nonce, counter: ++counter, plain };
        sealWhisper(sealer, draft).then(
          (whisper) => {
            const sessions = [...(tab.replica?.exchange.sessions ?? [])];
            const direct = sessions.filter(({ proven }) => proven.has(to));
            for (const session of direct.length > 0 ? direct : sessions) {
              session.sendWhisper(sealer.publicKey, whisper);
            }
          },
          (error: unknown) => world.bugs.push(error),
        );
      }
    });
  }
}

function hear(tab: Tab, passingOn: MessageForwarder): void {
  tab.onWhisper = (session, publicKey, bytes) => {
    const sessions = tab.replica?.exchange.sessions ?? [];
    if (passingOn.take(sessions, session, publicKey, bytes)) return;
    const whisper = parseWhisper(bytes.slice());
    if (isMalformed(whisper)) throw whisper;
    void openWhisper(tab.keyring, whisper).then((plain) => {
      const content = typeof plain === "string" ? plain : decodeWhisperContent(plain);
      if (typeof content === "string" || isMalformed(content) || content.kind !== "receipts")
        return;
      for (const part of content.parts) tab.board.takePart(whisper.from, part);
    });
  };
}
