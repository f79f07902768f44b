/** The notice that shows the progress or outcome of a large or Markdown paste. */
import { useEffect } from "react";
import { t } from "../../../language/t.ts";
import { Button } from "../../../ui/button.tsx";
import { formatBytes } from "../../../language/formatting.ts";
import type { PasteStatus } from "./paste.ts";
import { noteLimitText } from "../../../model/note/note-size.ts";

export function PasteLine({
  news,
  onClose,
}: {
  readonly news: PasteStatus;
  readonly onClose: () => void;
}) {
  const message = pasteMessage(news);
  useEffect(() => {
    if (news.kind === "pasting") return;
    const timer = setTimeout(onClose, message === undefined ? 0 : 10_000);
    return () => clearTimeout(timer);
  }, [news, message, onClose]);
  if (message === undefined) return null;
  // Shown at the edge of the window, because the top of a long note may be scrolled away.
  return (
    <output className="notices">
      <div className="notice">
        <span>{message}</span>
        {"asPlainText" in news && (
          <Button size="small" look="quiet" onPress={news.asPlainText}>
            {t("Paste as plain text")}
          </Button>
        )}
      </div>
    </output>
  );
}

function pasteMessage(news: PasteStatus): string | undefined {
  switch (news.kind) {
    case "pasting":
      return t("Pasting, {percent} %", { percent: Math.floor(news.share * 100) });
    case "done":
      if ("asPlainText" in news) return t("Pasted as Markdown.");
      if (news.imagesLost !== undefined)
        return t("Pasted as plain text, without {count, plural, one {# image} other {# images}}.", {
          count: news.imagesLost,
        });
      return news.plain
        ? t("Pasted as plain text because the formatted content was too large.")
        : undefined;
    case "full":
      return [t("That does not fit."), noteLimitText, t("Continue in a new note.")].join(" ");
    case "refused":
      return `${t("The text is too large to paste ({size}). Paste it in parts of at most 3 MB.", { size: formatBytes(news.chars) })} ${noteLimitText}`;
  }
}
