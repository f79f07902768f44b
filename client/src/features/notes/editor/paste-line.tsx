/** What became of something large that was pasted. */
import { useEffect } from "react";
import { bytesInWords } from "../../../model/text/list-words.ts";
import type { PasteNews } from "./paste.ts";

export function PasteLine({
  news,
  onClose,
}: {
  readonly news: PasteNews;
  readonly onClose: () => void;
}) {
  const words = pasteWords(news);
  useEffect(() => {
    if (news.kind === "pasting") return;
    const timer = setTimeout(onClose, words === undefined ? 0 : 10_000);
    return () => clearTimeout(timer);
  }, [news, words, onClose]);
  if (words === undefined) return null;
  return <output className="editor-news">{words}</output>;
}

function pasteWords(news: PasteNews): string | undefined {
  switch (news.kind) {
    case "pasting":
      return `Pasting a large text, ${Math.floor(news.share * 100)} %`;
    case "done":
      return news.plain
        ? "That was a lot of formatted text: it was pasted as plain text."
        : undefined;
    case "refused":
      return `That is ${bytesInWords(news.chars)} of text, more than a note takes at once. Paste it in parts of at most 3 MB.`;
  }
}
