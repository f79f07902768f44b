/**
 * Describes the delivery status of the user's own message as a glyph, a short label and a sentence.
 * The levels and their order follow docs/guide.md.
 */
import { t } from "../../language/t.ts";
import type { Receipt } from "../../runtime/chat/api.ts";
import { faultWords } from "../../runtime/api/problem-text.ts";
import type { Glyph } from "../../ui/shape.tsx";

export interface Tick {
  readonly glyph: Glyph;
  /** The text beside the glyph, such as "Sent" or "Read 2/5". */
  readonly label: string;
  /** For tooltips and screen readers. */
  readonly sentence: string;
}

export function tickOf(receipt: Receipt): Tick {
  const tick = tickOfMessage(receipt);
  if (receipt.waitsFor !== "change") return tick;
  return {
    ...tick,
    sentence: t("{status}. Your change has not been sent yet", { status: tick.sentence }),
  };
}

function tickOfMessage({ level, delivered, read, of, sharing, reason, waitsFor }: Receipt): Tick {
  if (level === "failed") {
    return {
      glyph: "alert",
      label: t("Not sent"),
      sentence: `${t("Not sent.")} ${reason === undefined ? "" : faultWords(reason)}`.trimEnd(),
    };
  }
  if (level === "saving") {
    return { glyph: "saving", label: t("Saving"), sentence: t("Saving") };
  }
  if (level === "waiting") {
    const sentence =
      waitsFor === "file"
        ? t("Waiting: its file has not been uploaded yet")
        : t("Waiting to be sent");
    return { glyph: "clock", label: t("Waiting"), sentence };
  }
  if (level === "read") {
    return {
      glyph: "read",
      label: t("Read", { context: "message status" }),
      sentence: t("Read by everyone who shares receipts"),
    };
  }
  const partly = t("Delivered {delivered}/{total}", { delivered, total: of });
  const toSome =
    read > 0
      ? t("Delivered to {delivered} of {total}, read by {read} of {sharing}", {
          delivered,
          total: of,
          read,
          sharing,
        })
      : t("Delivered to {delivered} of {total}", { delivered, total: of });
  if (level === "delivered") {
    // More recipients may be discovered later. The double tick stays, but the sentence gives the
    // exact count.
    const toAll =
      read > 0
        ? t("Delivered to everyone, read by {read} of {sharing}", { read, sharing })
        : t("Delivered to everyone");
    return {
      glyph: "double tick",
      label:
        read > 0
          ? t("Read {read}/{sharing}", { read, sharing })
          : delivered < of
            ? partly
            : t("Delivered"),
      sentence: delivered < of ? toSome : toAll,
    };
  }
  if (delivered > 0) {
    return {
      glyph: "tick",
      label: partly,
      sentence: toSome,
    };
  }
  return { glyph: "tick", label: t("Sent"), sentence: t("Sent") };
}
