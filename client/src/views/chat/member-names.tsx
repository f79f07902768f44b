/**
 * The autocomplete list for member names and note titles. The text field keeps the focus, handles
 * the keys, and points to the selected option with `aria-activedescendant`. That is why the options
 * use ARIA roles instead of native elements.
 */
/* oxlint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/click-events-have-key-events */
import { isolate, t } from "../../language/t.ts";
import { everybody, everyone } from "../../model/chat/inlines.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { Avatar } from "../../ui/avatar.tsx";

export interface MemberNamesProps {
  /** Given if the names are members. */
  readonly roster?: Roster | undefined;
  readonly id: string;
  readonly label: string;
  readonly names: readonly string[];
  readonly chosen: number;
  readonly onChoose: (index: number) => void;
}

export const nameId = (list: string, index: number): string => `${list}-${index}`;

export interface NamesKeys {
  readonly count: number;
  readonly chosen: number;
  readonly onMove: (index: number) => void;
  readonly onChoose: (index: number) => void;
  readonly onClose: () => void;
}

/** Handles a key press while the list is open. Returns false to leave the key to the text field. */
export function pressInNames(
  key: string,
  { count, chosen, onMove, onChoose, onClose }: NamesKeys,
): boolean {
  if (key === "ArrowDown") onMove((chosen + 1) % count);
  else if (key === "ArrowUp") onMove((chosen + count - 1) % count);
  else if (key === "Enter" || key === "Tab") onChoose(chosen);
  else if (key === "Escape") onClose();
  else return false;
  return true;
}

export function MemberNames({ id, label, names, roster, chosen, onChoose }: MemberNamesProps) {
  return (
    <div className="composer-names" id={id} role="listbox" aria-label={label}>
      {names.map((name, index) => (
        <div
          key={name}
          id={nameId(id, index)}
          className="truncated composer-name"
          role="option"
          tabIndex={-1}
          aria-selected={index === chosen}
          onPointerDown={(event) => event.preventDefault()}
          onClick={() => onChoose(index)}
        >
          {isolate(name)}
          <NamesakeHint roster={roster} label={name} />
          {roster && (name === everybody || name === everyone) && (
            <span className="namesake-hint text-caption"> {t("Mentions all members")}</span>
          )}
        </div>
      ))}
    </div>
  );
}

/** Tells members with the same name apart, by an avatar in the colour of their messages. */
export function NamesakeHint({ roster, label }: Pick<MemberNamesProps, "roster" | "label">) {
  const hint = roster?.hint(label);
  const member = roster?.called(label)[0];
  if (hint === undefined || member === undefined) return null;
  return (
    <span className="namesake-hint text-caption">
      {" "}
      {hint}
      <Avatar id={member.id} name={member.name} size={20} />
    </span>
  );
}
