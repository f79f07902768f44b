/**
 * Gives the WebRTC transport what it needs for one space: credentials, which peers to connect to,
 * and a way to signal them.
 */
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { PeerSpace } from "../../transport/peer-mesh.ts";
import { kindOf } from "../core/space-kind.ts";
import type { EngineServices } from "./engine-services.ts";

export function peerSpaceOf(
  { core, devices, carried, presence, progress, effects }: EngineServices,
  access: SpaceAccess,
  onOpen: PeerSpace["onOpen"],
): PeerSpace {
  return {
    access,
    standing: {
      mayWrite: (replica) => {
        if (!devices.isWelcome(replica)) return false;
        const member = devices.memberAt(replica);
        // Undecided: the peer may have been promoted since, and only the peer can prove that.
        return member === undefined || member.role === "reader" ? undefined : true;
      },
      newestCertificate: () => core.record.get().certificates.at(-1),
    },
    isWelcome: (replica) => devices.isWelcome(replica),
    memberOf: (replica) => core.memberOf(replica),
    // Guests are strangers to each other, and must not exchange IP addresses.
    present: () =>
      [...new Set([...devices.present(), ...carried.reachable()])].filter(
        (replica) => devices.isWelcome(replica) && kindOf(core) !== "guest copy",
      ),
    hasRelay: () => progress.hasRelay,
    sendEphemeral: (to, signal) => {
      if (carried.send(to, signal)) return;
      const plain = encodeEphemeralContent({ kind: "signal", signal });
      effects.start(core.encryptEphemeral(plain, to), (encrypted) => presence.forward(encrypted));
    },
    onOpen,
  };
}
