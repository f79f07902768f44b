/** The popovers of a cell: choices or members to pick from, and the values of a conflict. */
import { type KeyboardEvent, type ReactNode, useState } from "react";
import { Check, Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { memberValue, readCell } from "../../model/lists/cells.ts";
import type { Cell, CellValue, Choice, Column } from "../../model/lists/list.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Form } from "../../ui/form.tsx";
import { useCells } from "./list-context.ts";

interface PickerProps {
  readonly column: Column;
  readonly onSave: (value: CellValue) => void;
  readonly onClose: () => void;
}

const optionsMax = 100;

function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const picker = event.currentTarget.closest(".base-picker");
  const stops = [...(picker?.querySelectorAll<HTMLElement>("input, button") ?? [])];
  stops[stops.findIndex((stop) => stop === event.currentTarget) + step]?.focus();
}

function Option(props: {
  readonly children: string;
  readonly icon?: ReactNode;
  readonly isChosen?: boolean;
  readonly onPress: () => void;
}): ReactNode {
  const { children, icon, isChosen, onPress } = props;
  return (
    <BareButton
      className="menu-item"
      aria-pressed={isChosen}
      onPress={onPress}
      onKeyDown={moveFocus}
    >
      {icon}
      <bdi className="row-label">{children}</bdi>
      {isChosen && <Check aria-hidden />}
    </BareButton>
  );
}

export function ConflictPicker(
  props: PickerProps & { readonly values: readonly CellValue[] },
): ReactNode {
  const { column, values, onSave, onClose } = props;
  const { roster } = useCells();
  const keep = (value: CellValue): void => {
    onSave(value);
    onClose();
  };
  return (
    <div className="base-picker">
      <p className="panel-quiet">
        {t("Members set different values at the same time. Choose one to keep.")}
      </p>
      {values.map((value, at) => (
        <Option key={at} onPress={() => keep(value)}>
          {readCell(value, column, roster).text || t("No value")}
        </Option>
      ))}
    </div>
  );
}

/** Also has the cell's own values that are no longer offered, so that they can be removed. */
function optionsFor(column: Column, cell: Cell, roster: Roster): readonly Choice[] {
  const members = roster.offered.flatMap((label) => roster.called(label).slice(0, 1));
  const offered =
    column.type === "member"
      ? members.map((member) => ({
          label: member.label,
          value: cell.items.find((item) => item.member === member.id)?.value ?? memberValue(member),
        }))
      : column.choices;
  const others = cell.items.filter((item) => !offered.some(({ value }) => value === item.value));
  return [...others.map(({ value, text }) => ({ value, label: text })), ...offered];
}

export function ChoicePicker(
  props: PickerProps & { readonly cell: Cell; readonly typed: string | undefined },
): ReactNode {
  const { column, cell, typed = "", onSave, onClose } = props;
  const { roster, actions, source } = useCells();
  const [query, setQuery] = useState(typed);
  // A second pick can come before the first is saved.
  const [chosen, setChosen] = useState(cell.items.map(({ value }) => value));
  const [takesSeveral] = useState(column.type === "choices" || chosen.length > 1);
  const wanted = query.trim();
  const isWanted = ({ label }: Choice): boolean => label.toLowerCase() === wanted.toLowerCase();
  const found = optionsFor(column, cell, roster).filter(({ label }) =>
    label.toLowerCase().includes(wanted.toLowerCase()),
  );
  const mayAdd = column.type !== "member" && wanted !== "" && !column.choices.some(isWanted);
  const pick = (value: string): void => {
    if (!takesSeveral) {
      onSave(value);
      return onClose();
    }
    const next = chosen.includes(value)
      ? chosen.filter((each) => each !== value)
      : [...chosen, value];
    setChosen(next);
    setQuery("");
    onSave(next);
  };
  const add = async (): Promise<void> => {
    const added = await actions.change(source, {
      kind: "add choice",
      column: column.id,
      label: wanted,
    });
    if (added?.id !== undefined && !chosen.includes(added.id)) pick(added.id);
  };
  const submit = (): void => {
    const best = found.find(isWanted) ?? found[0];
    if (wanted === "") onClose();
    else if (best !== undefined) pick(best.value);
    else if (mayAdd) void add();
  };
  const clear = (): void => {
    onSave("");
    onClose();
  };
  return (
    <Form className="base-picker" onSubmit={submit}>
      <input
        className="input"
        dir="auto"
        aria-label={t("Find")}
        placeholder={column.type === "member" ? t("Find") : t("Find or add a choice")}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- on touch, a keyboard would cover the choices
        autoFocus={matchMedia("(pointer: fine)").matches}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
        onKeyDown={moveFocus}
      />
      {found.slice(0, optionsMax).map(({ value, label }) => (
        <Option key={value} isChosen={chosen.includes(value)} onPress={() => pick(value)}>
          {label}
        </Option>
      ))}
      {found.length > optionsMax && <p className="panel-quiet">{t("Type to find more.")}</p>}
      {mayAdd && (
        <Option icon={<Plus aria-hidden />} onPress={() => void add()}>
          {t("Add “{name}”", { name: wanted })}
        </Option>
      )}
      {chosen.length > 0 && <Option onPress={clear}>{t("Clear the cell")}</Option>}
    </Form>
  );
}
