import { namesInWords } from "../../model/text/list-words.ts";
import type { DeviceAct, RevocationState } from "../../runtime/api/revocation.ts";

export function waitWords({ state, waitsFor }: RevocationState): string {
  const names = namesInWords(
    waitsFor.map(({ name }) => name),
    6,
  );
  return {
    sending: "Waiting for this device to sync with the relay.",
    owner: `Waiting for an owner to open Skein: ${names}.`,
    outdated: `Waiting for ${names} to update Skein on every device.`,
    away: "Not on this device. Open the space again to check it.",
    done: "Revoked. The keys have changed.",
  }[state];
}

export function actWords({ kind, role, names }: DeviceAct): string {
  const who = namesInWords(names, Infinity);
  const article = role === "reader" ? "a" : "an";
  return {
    invited: `Created ${article} ${role} invite, ${who === "" ? "unused" : `used by ${who}`}`,
    "let in": `Added ${who}`,
    "given role": `Made ${who} ${article} ${role}`,
    removed: `Removed ${who}`,
  }[kind];
}
