/**
 * Makes the devices of a mesh send delivery receipts ahead of their registers, directly or through
 * a common neighbour, as client/src/runtime does without a relay. Each member has one device.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { ReceiptSender } from "@skein/shared/device/receipt-messages.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import { MessageForwarder } from "@skein/shared/sync/message-forwarder.ts";
import { decryptEphemeral, encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { MeshRoom } from "./mesh-room.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";

const personOf = (replica: ReplicaId): MemberId => replica as string as MemberId;

/** Starts sending receipts. Call it after all devices have been added. */
export function tellReceipts({ all, world }: MeshRoom): void {
  for (const member of all) {
    const { tab } = member;
    const { registerStore, replicaId, encryptor, writer } = tab;
    if (registerStore === undefined) throw new Error("a device that does not lead");
    hear(tab, new MessageForwarder(world.env, replicaId));
    const post = new ReceiptSender(world.env, registerStore);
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
        const plain = encodeEphemeralContent({ kind: "receipts", parts });
        const draft = { to, nonce: writer.nonce, counter: ++counter, plain };
        encryptEphemeral(encryptor, draft).then(
          (ephemeral) => {
            const sessions = [...(tab.replica?.exchange.sessions ?? [])];
            const direct = sessions.filter(({ proven }) => proven.has(to));
            for (const session of direct.length > 0 ? direct : sessions) {
              session.sendEphemeral(encryptor.publicKey, ephemeral);
            }
          },
          (error: unknown) => world.bugs.push(error),
        );
      }
    });
  }
}

function hear(tab: Tab, passingOn: MessageForwarder): void {
  tab.onEphemeral = (session, publicKey, bytes) => {
    const sessions = tab.replica?.exchange.sessions ?? [];
    if (passingOn.take(sessions, session, publicKey, bytes)) return;
    const ephemeral = parseEphemeral(bytes.slice());
    if (isMalformed(ephemeral)) throw ephemeral;
    void decryptEphemeral(tab.keyring, ephemeral).then((plain) => {
      const content = typeof plain === "string" ? plain : decodeEphemeralContent(plain);
      if (typeof content === "string" || isMalformed(content) || content.kind !== "receipts")
        return;
      for (const part of content.parts) tab.board.takePart(ephemeral.from, part);
    });
  };
}
