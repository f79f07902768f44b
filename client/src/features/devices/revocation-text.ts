/** Interface text for device revocation. */
import { counted, formatNames } from "../../model/text/list-words.ts";
import type { DeviceAct, RevocationRow, RevocationState } from "../../runtime/api/revocation.ts";

/**
 * Returns the rows of the revocation progress list. Finished spaces other than workspaces are
 * merged into one row per kind.
 */
export function progressRows(rows: readonly RevocationRow[]): RevocationRow[] {
  const isSeparate = ({ kind, state }: RevocationRow) => kind === "workspace" || state !== "done";
  const groups = Map.groupBy(
    rows.filter((row) => !isSeparate(row)),
    ({ kind }) => kind,
  );
  return [
    ...rows.filter(isSeparate),
    ...[...groups.values()].flatMap(([first, ...more]) =>
      first ? { ...first, name: groupName(first, more.length + 1) } : [],
    ),
  ];
}

function groupName({ kind, name }: RevocationRow, count: number): string {
  switch (kind) {
    case "conversation":
      return counted(count, "conversation");
    case "guest copy":
      return counted(count, "guest link");
    case "private notes":
    case "workspace":
    case "personal":
      return name;
  }
}

export function revocationStatusText({ state, waitsFor }: RevocationState): string {
  const names = formatNames(
    waitsFor.map(({ name }) => name),
    6,
  );
  return {
    sending: "Waiting for this device to sync with the relay.",
    owner: `Waiting for an owner to open Skein: ${names}.`,
    outdated: `Waiting for ${names} to update Skein on every device.`,
    away: "Not on this device. Open the space again to check it.",
    removed: "You were removed. If an owner restores your access, reload Skein to finish revoking.",
    done: "Revoked. The keys have changed.",
  }[state];
}

export function deviceActionText({ kind, role, names }: DeviceAct): string {
  const who = formatNames(names, Infinity);
  const article = role === "reader" ? "a" : "an";
  return {
    invited: `Created ${article} ${role} invite, ${who === "" ? "unused" : `used by ${who}`}`,
    "let in": `Added ${who}`,
    "given role": `Made ${who} ${article} ${role}`,
    removed: `Removed ${who}`,
  }[kind];
}
