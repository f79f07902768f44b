/** What is said of a file on its way, and of one that does not move. */
import type { Standstill, Transfer } from "@skein/shared/device/file-transfers.ts";
import { bytesInWords } from "../text/list-words.ts";

export function transferWords({ way, bytes, size, stands }: Transfer): string {
  if (stands !== undefined) return standstillWords(stands, way);
  const share = size === 0 ? 0 : Math.floor((100 * bytes) / size);
  return `${way === "out" ? "Sending" : "Fetching"}, ${share} % of ${bytesInWords(size)}`;
}

export function standstillWords(stands: Standstill, way: Transfer["way"]): string {
  switch (stands) {
    case "offline":
      return way === "out"
        ? "Only on this device: it is sent when there is a connection"
        : "It comes when there is a connection";
    case "nowhere":
      return "Nobody who is online has it yet: it comes when somebody does";
    case "no room there":
      return "The relay has no room left for files of this space: its operator can make some";
    case "refused":
      return "The relay does not take it: an owner has had it deleted";
    case "read only":
      return "You may only read here now: it is sent when an owner lets you write again";
    case "disk fails":
      return "This device's disk does not answer: it is tried again";
    case "no room here":
      return "There is no room for it on this device";
    case "damaged":
      return "This device's disk has damaged it: choose the file again";
  }
}

const controls = /[\p{Cc}\p{Bidi_Control}]/gu;

/** Without what would make it read as another name: some letters turn the direction of all that follow. */
export const plainName = (name: string): string => name.replaceAll(controls, "") || "File";
