/** Interface text for device revocation. */
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { DeviceAct, RevocationRow, RevocationState } from "../../engine/api/revocation.ts";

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
      return t("{count, plural, one {# conversation} other {# conversations}}", { count });
    case "guest copy":
      return t("{count, plural, one {# guest link} other {# guest links}}", { count });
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
    sending: t("Waiting for this device to sync with the relay."),
    owner: t("Waiting for an owner to open Skein: {names}.", { names }),
    away: t("Not on this device. Open the space again to check it."),
    removed: t(
      "You were removed. If an owner restores your access, reload Skein to finish revoking.",
    ),
    done: t("Revoked. The keys have changed."),
  }[state];
}

export function deviceActionText({ kind, role, names }: DeviceAct): string {
  const who = formatNames(names, Infinity);
  if (kind === "let in") return t("Added {who}", { who });
  if (kind === "removed") return t("Removed {who}", { who });
  if (kind === "given role") {
    if (role === "owner") return t("Made {who} an owner", { who });
    return role === "reader"
      ? t("Made {who} a reader", { who })
      : t("Made {who} an editor", { who });
  }
  const use =
    who === ""
      ? t("unused", { context: "invite" })
      : t("used by {who}", { who, context: "invite" });
  if (role === "owner") return `${t("Created an owner invite")}, ${use}`;
  return `${role === "reader" ? t("Created a reader invite") : t("Created an editor invite")}, ${use}`;
}
