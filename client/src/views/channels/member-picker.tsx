/** A checkbox list for selecting other members of the space. */
import { useState } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { compareText } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { TextField } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { findIn } from "../../model/search/palette-search.ts";
import { disambiguatedName } from "../../engine/api/members.ts";
import "./member-picker.css";

/** The number of members at which a search field is shown. */
const searchThreshold = 9;

export interface MemberPickerProps {
  readonly label: string;
  readonly chosen: ReadonlySet<MemberId>;
  readonly onChange: (chosen: ReadonlySet<MemberId>) => void;
  /** Members to omit because they have already been added. */
  readonly without?: ReadonlySet<MemberId>;
  readonly startsFocused?: boolean;
}

export function MemberPicker({
  label,
  chosen,
  onChange,
  without,
  startsFocused = false,
}: MemberPickerProps) {
  const [typed, setTyped] = useState("");
  const members = useObservable(useSpace().members)
    .filter(({ id, isMe }) => !isMe && without?.has(id) !== true)
    .map((member) => ({ id: member.id, name: member.name, label: disambiguatedName(member) }))
    .toSorted((a, b) => compareText(a.name, b.name));
  const toggle = (id: MemberId) => {
    const next = new Set(chosen);
    if (!next.delete(id)) next.add(id);
    onChange(next);
  };
  if (members.length === 0) {
    return (
      <p className="panel-quiet">
        {t("No one else to choose yet. Invite someone to the space first.")}
      </p>
    );
  }
  const isLong = members.length >= searchThreshold;
  return (
    <fieldset className="picker">
      <legend className="field-label">{label}</legend>
      {isLong && (
        <TextField
          label={t("Find a member")}
          hidesLabel
          placeholder={t("Find by name")}
          value={typed}
          onChange={setTyped}
          startsFocused={startsFocused}
        />
      )}
      <ul className="picker-list">
        {findIn(members, typed).map(({ id, name, label: called }, index) => (
          <li key={id}>
            <label className="picker-member">
              <Avatar id={id} name={name} size={24} />
              <bdi className="row-label">{called}</bdi>
              <input
                type="checkbox"
                // oxlint-disable-next-line jsx-a11y/no-autofocus -- the first field of the dialog
                autoFocus={startsFocused && !isLong && index === 0}
                checked={chosen.has(id)}
                onChange={() => toggle(id)}
              />
            </label>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}
