/** Words the reason that a message was not posted. */
import { formatBytes, formatBytesOverLimit } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import type { PostResult } from "../../runtime/chat/api.ts";

export function postErrorText(result: Exclude<PostResult, { kind: "posted" }>): string {
  if (result.kind === "failed") {
    const { title, advice } = troubleWords(result.trouble, undefined);
    return t("{title}. {advice}", { title, advice });
  }
  switch (result.reason) {
    case "empty":
      return t("There is nothing to send.");
    case "too long":
      return t(
        "This message is {size}; the limit is {limit}. Send it in parts or put it in a note.",
        {
          size: formatBytesOverLimit(result.bytes, result.bytesMax),
          limit: formatBytes(result.bytesMax),
        },
      );
    case "not text":
      return t("This message contains invalid characters. Remove them and try again.");
  }
}
