/** Draws the value of one cell, with a mark if it does not fit or if members set two values. */
import type { ReactNode } from "react";
import { Split, Square, SquareCheck } from "lucide-react";
import { t } from "../../language/t.ts";
import { cellOf, readCell } from "../../model/lists/cells.ts";
import type { CellItem, Column, Row } from "../../model/lists/list.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { hueClass, hueSeed } from "../../ui/hue.ts";
import { Shape } from "../../ui/shape.tsx";
import { OrderedDigits } from "../common/ordered-digits.tsx";
import { dateText } from "./labels.ts";
import { useCells } from "./list-context.ts";

interface CellContentProps {
  readonly row: Row;
  readonly column: Column;
  /** For a table, whose links are followed with Alt+Enter. */
  readonly excludeFromTabOrder?: boolean;
}

export function CellContent({ row, column, excludeFromTabOrder }: CellContentProps): ReactNode {
  const { roster } = useCells();
  const values = row.conflicts.get(column.id);
  if (values !== undefined) {
    const texts = values.map((value) => readCell(value, column, roster).text || t("No value"));
    return (
      <Marked icon={<Split aria-hidden />} label={t("Conflicting values")}>
        {texts.join(" / ")}
      </Marked>
    );
  }
  const { fits, text, date, isChecked, items } = cellOf(row, column, roster);
  if (!fits) {
    return (
      <Marked icon={<Shape of="alert" />} label={t("Does not fit the column’s type")}>
        {text}
      </Marked>
    );
  }
  if (column.type === "checkbox") {
    return (
      <span className="base-check" data-checked={isChecked === true}>
        {isChecked ? <SquareCheck aria-hidden /> : <Square aria-hidden />}
        <span className="visually-hidden">{isChecked ? t("Checked") : t("Not checked")}</span>
      </span>
    );
  }
  if (date !== undefined) return <span className="base-text">{dateText(date)}</span>;
  return items.map((item, at) => (
    <Item key={at} item={item} column={column} excludeFromTabOrder={excludeFromTabOrder} />
  ));
}

export function Marked(props: {
  readonly icon: ReactNode;
  readonly label: string;
  readonly children: string;
}): ReactNode {
  return (
    <span className="base-marked" title={props.label}>
      {props.icon}
      <span className="visually-hidden">{props.label}: </span>
      <bdi className="base-text">{props.children}</bdi>
    </span>
  );
}

function Item(props: {
  readonly item: CellItem;
  readonly column: Column;
  readonly excludeFromTabOrder: boolean | undefined;
}): ReactNode {
  const { item, column, excludeFromTabOrder } = props;
  const { notes } = useCells();
  const { text, href, noteTitle, member } = item;
  if (noteTitle !== undefined) {
    return (
      <BareButton
        className="base-text base-link"
        excludeFromTabOrder={excludeFromTabOrder}
        onPress={() => notes.openNamed(noteTitle, item.note)}
      >
        <bdi>{text}</bdi>
      </BareButton>
    );
  }
  if (href !== undefined) {
    return (
      <a
        className="base-text base-link"
        href={href}
        target="_blank"
        rel="noopener noreferrer"
        draggable={false}
        tabIndex={excludeFromTabOrder ? -1 : undefined}
      >
        <bdi>{text}</bdi>
      </a>
    );
  }
  if (member !== undefined || column.type === "choice" || column.type === "choices")
    return <bdi className={`base-chip ${hueClass(member ?? hueSeed(item.value))}`}>{text}</bdi>;
  return (
    <bdi className="base-text">
      <OrderedDigits text={text} />
    </bdi>
  );
}
